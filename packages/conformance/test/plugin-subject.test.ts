import { type BackendPlugin, plugin as memory } from "@engenho/sdk";
import { expect, test } from "vitest";
import { CannotRunError, pluginSubject, type StoreContext, storeName } from "../src/index.ts";
import { relatedEndings } from "../src/subject/store-name.ts";

const context: StoreContext = { directory: "/tmp/conformance-a1B2c3", seed: 1, step: () => {} };
const server = { host: "db.test", port: 5432 };

/** A plugin that records the address and the options of each open. */
function recording(opens: unknown[]): BackendPlugin {
  return {
    version: 1,
    parse: (address, place) => ({
      key: address,
      endpoint: server,
      open(options) {
        opens.push({ address, ...options });
        return memory.parse("memory:", place).open(options);
      },
    }),
    testing: { scratch: (address, name) => `${address}/${name}`, destroy: async () => {} },
  };
}

test("the subject opens scratch stores, and passes the relay on", async () => {
  const opens: unknown[] = [];
  const subject = await pluginSubject(recording(opens), "db://shop");
  const endpoint = { host: "127.0.0.1", port: 4000 };
  await (await subject.open({ ...context, endpoint })).close();
  await (await subject.openExisting?.(context))?.close();
  const address = `db://shop/${storeName(context)}`;
  expect(subject).toMatchObject({ name: "db", endpoint: server });
  expect(opens).toEqual([
    { address, create: true, defaultNamespace: "default", endpoint },
    { address, create: false, defaultNamespace: "default" },
  ]);
});

test("extra hooks are added, and damage needs truncate from one side", async () => {
  const hook = async (): Promise<void> => {};
  const plugin = recording([]);
  const hooks = { name: "mine", fail: hook, damage: { truncate: hook, block: hook } };
  expect(await pluginSubject(plugin, "db://shop", hooks)).toMatchObject(hooks);
  const withoutTruncate = pluginSubject(plugin, "db://shop", { damage: { block: hook } });
  await expect(withoutTruncate).rejects.toThrow(CannotRunError);
});

test("related directories get names that extend the first one", () => {
  const [first = "", ...others] = relatedEndings.map((ending) =>
    storeName({ directory: context.directory + ending }),
  );
  expect(others).toEqual([`${first}0`, `${first}-a`]);
  for (const name of [first, ...others, storeName(context)])
    expect(name).toMatch(/^[a-z0-9-]{1,28}$/);
});
