/** The commands with which an operator inspects and repairs a store lose nothing. */

import { copyFile, rename, rm, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { connect } from "../src/open/client.ts";
import { openStore } from "../src/open/open-store.ts";
import {
  configMap,
  engenho,
  fileWith,
  filled,
  names,
  start,
  storeWith,
  temporaryDirectory,
} from "./support.ts";

const object = (kind: string, metadata: object): string =>
  JSON.stringify({ apiVersion: "v1", kind, metadata });

async function uidOf(target: string, store: string): Promise<string> {
  return JSON.parse((await engenho("get", target, "-o", "json", "-s", store)).stdout).metadata.uid;
}

async function apply(manifest: string, store: string) {
  return engenho("apply", "-f", await fileWith("a.yaml", manifest), "-s", store);
}

const served = (store: string) => start(["serve", store, "--port", "0"]).shows(/ is at (\S+),/);

describe("uids", () => {
  const damage = (store: string) => writeFile(join(store, "ConfigMap/default/owner.envelope"), "");

  test("an object that is brought back keeps its uid, and copies get their own", async () => {
    const scratch = await storeWith(configMap("owner"));
    const uid = await uidOf("cm/owner", scratch);
    const store = await storeWith((await engenho("get", "cm", "-o", "yaml", "-s", scratch)).stdout);
    expect(await uidOf("cm/owner", store)).toBe(uid);
    for (const kind of ["ConfigMap", "Secret"]) {
      await filled(store, object(kind, { name: "copy", uid }));
      expect(await uidOf(`${kind}/copy`, store)).not.toBe(uid);
    }
    const twins = ["a", "b"].map((name) => object("ConfigMap", { name, uid: "twin" }));
    await filled(store, twins.join("\n---\n"));
    expect(await uidOf("cm/a", store)).toBe("twin");
    expect(await uidOf("cm/b", store)).not.toBe("twin");
  });

  test("a server keeps the uid in a repair, and warns that a new object gets another", async () => {
    const store = await storeWith(configMap("owner"));
    const uid = await uidOf("cm/owner", store);
    await damage(store);
    const url = await served(store);
    await filled(url, object("ConfigMap", { name: "owner", uid }));
    expect(await uidOf("cm/owner", url)).toBe(uid);
    const { stderr } = await apply(object("ConfigMap", { name: "new", uid: "old" }), url);
    expect(stderr).toContain("has a new uid");
    expect(await uidOf("cm/new", url)).not.toBe("old");
  });

  test("a repair without a uid takes it from the dependents", async () => {
    const store = await storeWith(configMap("owner"));
    const uid = await uidOf("cm/owner", store);
    const owner = { apiVersion: "v1", kind: "ConfigMap", name: "owner", uid };
    const namesake = { ...owner, uid: "another" };
    const dependents = [
      { name: "a", ownerReferences: [{ ...namesake, apiVersion: "example.com/v1" }] },
      { name: "b", namespace: "apps", ownerReferences: [namesake] },
      { name: "c", ownerReferences: [owner] },
    ];
    await filled(store, dependents.map((one) => object("Secret", one)).join("\n---\n"));
    await damage(store);
    await filled(store, configMap("owner"));
    expect(await uidOf("cm/owner", store)).toBe(uid);
  });
});

test("a command that reads does not finish a deletion", async () => {
  async function terminating(): Promise<string> {
    const address = await storeWith(object("ConfigMap", { name: "a", namespace: "shop" }));
    await using store = await openStore(address);
    const metadata = { name: "shop", deletionTimestamp: "2020-01-01T00:00:00Z" };
    await store.apply("json", Buffer.from(object("Namespace", metadata)));
    return address;
  }
  const store = await terminating();
  const terminal = { print() {}, log() {}, environment: {}, untilInterrupted: async () => {} };
  const reader = await connect(terminal, store, "read");
  // A server that starts later shows that the reader has had the time.
  const url = await served(await terminating());
  await expect.poll(() => names("ns", url), { timeout: 60_000 }).not.toContain("shop");
  await reader[Symbol.asyncDispose]();
  expect(await names("cm", store)).toBe("configmap/a");
});

test("a part inside another part's directory keeps its objects", async () => {
  const mix =
    "{ routes: [{ kinds: [Secret], store: ./data/secrets }], otherwise: ./data, misplaced: move }";
  const file = await fileWith(
    "m.yaml",
    `faces: [{ name: shop, protocol: kubernetes, port: 0, store: ${mix} }]`,
  );
  await filled(file, configMap("a") + object("Secret", { name: "login" }));
  expect(await engenho("serve", file)).toMatchObject({ status: 0 });
  expect(await names("cm,secrets", file)).toBe("configmap/a\nsecret/login");
  expect(await engenho("doctor", file)).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/note .*secrets is another store/),
  });
});

test.each(["ConfigMap", "ConfigMap/default", "ConfigMap/default/a.envelope"])(
  "snapshot, copy and doctor name a symbolic link at %s",
  async (path) => {
    const [store, outside] = [await storeWith(configMap("a")), await temporaryDirectory()];
    await filled(store, object("Secret", { name: "login" }));
    await rename(join(store, path), join(outside, "moved"));
    await symlink(join(outside, "moved"), join(store, path));
    await symlink(await fileWith("README.md", ""), join(store, "README.md"));
    await symlink(outside, join(store, "backups"));
    const linksNamedBy = async (...args: readonly string[]) => {
      const { stdout, stderr } = await engenho(...args);
      return `${stdout}\n${stderr}`.match(/\/\S+(?=( cannot be read)?: it is a symbolic link)/g);
    };
    const link = [join(store, path)];
    expect(await linksNamedBy("snapshot", store, join(outside, "backup"))).toEqual(link);
    expect(await linksNamedBy("copy", store, join(outside, "copy"))).toEqual(link);
    await rm(join(outside, "moved"), { recursive: true });
    expect(await linksNamedBy("doctor", store)).toEqual(link);
  },
);

test("the advice for a duplicate file loses neither file", async () => {
  const store = await storeWith(configMap("a"));
  const copy = join(store, "ConfigMap/default/a.sync-conflict.envelope");
  await copyFile(join(store, "ConfigMap/default/a.envelope"), copy);
  const outside = await temporaryDirectory();
  for (const args of [
    ["doctor", store],
    ["snapshot", store, join(outside, "backup")],
    ["get", "configmap", "a", "--store", store],
    ["serve", store, "--port", "0"],
  ]) {
    const { stdout, stderr } = await engenho(...args);
    expect(stdout + stderr).toContain("move all but one out of the store");
    expect(stdout + stderr).not.toMatch(/several files.*delete/);
  }
  await rename(copy, join(outside, "copy"));
  expect(await names("configmaps", store)).toBe("configmap/a");
});
