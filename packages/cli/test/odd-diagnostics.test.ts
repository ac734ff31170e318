/** A driver's diagnostics break neither a server nor a backup. */

import { join } from "node:path";
import { expect, test } from "vitest";
import { configMap, engenho, fileWith, start, temporaryDirectory } from "./support.ts";

const sdk = new URL("../../sdk/src/index.ts", import.meta.url);
const plugin = `import { createBackend } from ${JSON.stringify(sdk)};
  const client = {};
  client.self = client;
  const diagnostics = () => ({
    position: 5n,
    client,
    get size() { throw new Error("not connected"); },
    toJSON: () => null,
    parts: [null],
    feed: { rollbacks: 1n },
  });
  const driver = { load: async () => ({ entries: [] }), async put() {}, async remove() {}, async close() {}, diagnostics };
  async function open() {
    const store = await createBackend(driver, { name: "odd" });
    await store.apply("yaml", Buffer.from(${JSON.stringify(configMap("one"))}));
    return store;
  }
  export const plugin = { version: 1, parse: () => ({ key: "odd", open }) };`;

test.each([
  ["Kubernetes", [], /is at (\S+),/],
  ["etcd", ["--protocol", "etcd"], /--etcd-servers=(\S+)/],
])("doctor and snapshot work on the %s face", async (_, flags, announcement) => {
  const backend = `--backend=odd=${await fileWith("plugin.mjs", plugin)}`;
  const url = await start(["serve", "odd:", "--port", "0", backend, ...flags]).shows(announcement);
  const page = await fetch(`${url}/engenho/v1/diagnostics`);
  expect(await page.json()).toMatchObject({ diagnostics: { state: "open", position: "5" } });
  for (const address of [url, "odd:"]) {
    const { status, stdout } = await engenho("doctor", address, backend);
    expect(stdout.match(/(?<=^note .*the field ")\w+/gm)).toEqual(["size", "client", "toJSON"]);
    expect(status).toBe(0);
    const file = join(await temporaryDirectory(), "backup");
    expect(await engenho("snapshot", address, file, backend)).toMatchObject({ status: 0 });
  }
});
