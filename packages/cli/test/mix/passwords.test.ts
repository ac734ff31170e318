/** A mix whose addresses are connection strings. */

import { globSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { decodeEnvelope, encodeEnvelope } from "@engenho/sdk";
import { expect, test } from "vitest";
import { configMap, directoryWith, engenho } from "../support.ts";
import { both, secret } from "./site.ts";

const plugin = `
import { createFsBackend } from "@engenho/backend-fs";
export const plugin = {
  version: 1,
  parse: (address) => ({
    key: address,
    open: ({ create, defaultNamespace }) =>
      createFsBackend({ root: import.meta.dirname + "/" + address.split("=").at(-1), create, defaultNamespace }),
  }),
};`;

/** The last value of an address names a directory. */
async function mixOf(secrets: string, otherwise: string) {
  const root = await directoryWith({
    "plugin.mjs": plugin,
    "objects.yaml": secret("login") + configMap("settings"),
  });
  const file = join(root, "cluster.yaml");
  const route = (part: string, retired: readonly string[] = []) => {
    const store = { routes: [{ kinds: ["Secret"], store: part }], otherwise, retired };
    writeFileSync(
      file,
      JSON.stringify({ faces: [{ name: "a", protocol: "kubernetes", port: 0, store }] }),
    );
  };
  const run = (...args: string[]) => engenho(...args, "--backend", `db=${root}/plugin.mjs`);
  const get = () => run("get", "secrets,configmaps", "-o", "name", "-s", file);
  const records = () => globSync(`${root}/*/MixRecord*/*/*`);
  const recorded = () =>
    records()
      .map((path) => readFileSync(path, "latin1"))
      .join();
  route(secrets);
  expect(await run("apply", "-f", join(root, "objects.yaml"), "-s", file)).toMatchObject({
    status: 0,
  });
  return { root, file, route, run, get, records, recorded };
}

test.for([
  "db:password=Hunter22 dbname=",
  "db:host=h password = Hunter22 dbname=",
  "db:h,password=Hunter22,db=",
])("the password of %s is neither printed nor recorded", async (prefix) => {
  const { run, file, recorded } = await mixOf(`${prefix}p1`, `${prefix}p2`);
  expect(recorded()).toMatch(/\*\*\*.db\w*=p1/);
  const doctor = await run("doctor", file, `${prefix}p1`);
  expect(recorded() + JSON.stringify(doctor)).not.toContain("Hunter22");
});

test("records with passwords still open, and lose them at the next change", async () => {
  const prefix = "db:password=Hunter22 dbname=";
  const { run, file, route, get, records, recorded } = await mixOf(`${prefix}p1`, `${prefix}p2`);
  for (const path of records()) {
    const envelope = decodeEnvelope(readFileSync(path));
    const text = Buffer.from(envelope.payload).toString().replaceAll("***", "Hunter22");
    writeFileSync(path, encodeEnvelope({ ...envelope, payload: Buffer.from(text) }));
  }
  expect(recorded()).toContain("Hunter22");
  expect(await get()).toEqual({ status: 0, stdout: both, stderr: "" });
  route(`${prefix}p3`, [`${prefix}p1`]);
  expect(await run("serve", file)).toMatchObject({ status: 0 });
  expect((await get()).stdout).toBe(both);
  expect(recorded()).not.toContain("Hunter22");
});

test("forget accepts what the error prints, even if a password is also a name", async () => {
  const { root, run, file, get } = await mixOf("db:pwd=Hunter22;db=vault", "db:pwd=vault;db=p2");
  rmSync(join(root, "vault"), { recursive: true });
  const [, printed = ""] = /engenho forget \S+ '(.*?)'/.exec((await get()).stderr) ?? [];
  expect(await run("forget", file, printed)).toMatchObject({ status: 0 });
  expect((await get()).stdout).toBe("configmap/settings");
});

test("a retired part that is recorded like one in use is refused, until it is spelt differently", async () => {
  const prefix = "db://host?keyspace=";
  const { run, file, route, get, recorded } = await mixOf(`${prefix}k1`, `${prefix}k2`);
  const before = recorded();
  route(`${prefix}k3`, [`${prefix}k1`]);
  expect((await run("serve", file)).stderr).toContain("cannot be told from");
  expect(recorded()).toBe(before);
  route(`${prefix}k3`, ["db://alias?keyspace=k1"]);
  expect(await run("serve", file)).toMatchObject({ status: 0 });
  expect((await get()).stdout).toBe(both);
  route(`${prefix}k3`);
  expect((await get()).stdout).toBe(both);
});
