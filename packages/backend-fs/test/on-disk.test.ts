/** The files below the root after each verb, and snapshots exchanged with other backends. */

import { readdirSync } from "node:fs";
import { join } from "node:path";
import { createInMemoryBackend, type FormatAdapter, type StoreBackend } from "@engenho/sdk";
import { loadSnapshot, saveSnapshot } from "@engenho/sdk/sealed";
import { describe, expect, onTestFinished, test } from "vitest";
import { openFsReadOnly } from "../src/index.ts";
import { makeDirectory, open, podManifest, podRef, stateOf } from "./support.ts";

const clusterRole = new TextEncoder().encode(
  JSON.stringify({
    apiVersion: "rbac.authorization.k8s.io/v1",
    kind: "ClusterRole",
    metadata: { name: "admin" },
  }),
);

/** All resource files below a root. */
function envelopes(root: string): string[] {
  const paths = readdirSync(root, { recursive: true, encoding: "utf8" });
  return paths.filter((path) => path.includes(".envelope")).sort();
}

async function openMemory(): Promise<StoreBackend> {
  const backend = await createInMemoryBackend();
  onTestFinished(() => backend.close());
  return backend;
}

describe("below the root", () => {
  test("apply creates the resource's file and no other", async () => {
    const root = join(makeDirectory(), "new/store");
    const backend = await open(root);
    expect(backend.name).toBe("filesystem");
    expect(readdirSync(root).sort()).toEqual([".gitattributes", "_lock", "_meta.json"]);
    await backend.apply("yaml", podManifest("nginx"));
    await backend.apply("json", clusterRole);
    await backend.close();
    expect(envelopes(root)).toEqual([
      "ClusterRole/_cluster/admin.envelope",
      "Pod/default/nginx.envelope",
    ]);
    expect(readdirSync(root).sort()).toEqual([
      ".gitattributes",
      "ClusterRole",
      "Pod",
      "_lock",
      "_meta.json",
    ]);
  });

  test("a resource without a namespace is stored in the default one", async () => {
    const root = makeDirectory();
    const backend = await open(root, { defaultNamespace: "shop" });
    const pod = { apiVersion: "v1", kind: "Pod", metadata: { name: "a" } };
    await backend.apply("json", new TextEncoder().encode(JSON.stringify(pod)));
    await backend.apply("json", clusterRole);
    expect(envelopes(root)).toEqual(["ClusterRole/_cluster/admin.envelope", "Pod/shop/a.envelope"]);
    await using reader = await openFsReadOnly({ root, defaultNamespace: "shop" });
    const { ref } = await reader.get({ kind: "Pod", name: "a" }, "json");
    expect(ref.namespace).toBe("shop");
  });

  test("delete removes that file", async () => {
    const root = makeDirectory();
    const backend = await open(root);
    for (const name of ["a", "b"]) await backend.apply("yaml", podManifest(name));
    await backend.delete(podRef("a"));
    expect(envelopes(root)).toEqual(["Pod/default/b.envelope"]);
    expect(backend.resourceCount()).toBe(1);
  });

  test("restore leaves the snapshot's files and no other", async () => {
    const root = makeDirectory();
    const backend = await open(root);
    await backend.apply("yaml", podManifest("keep"));
    const snapshot = await backend.snapshot();
    await backend.apply("yaml", podManifest("transient"));
    await backend.restore(snapshot);
    expect(envelopes(root)).toEqual(["Pod/default/keep.envelope"]);
  });

  test("a name with .. segments creates nothing outside the root", async () => {
    const parent = makeDirectory();
    const backend = await open(join(parent, "store"));
    for (const name of ["../../escaped", "a/../../../escaped"]) {
      await expect(backend.apply("yaml", podManifest(name))).rejects.toMatchObject({
        code: "invalid_reference",
        message: expect.stringContaining("traversal"),
      });
    }
    expect(readdirSync(parent, { recursive: true, encoding: "utf8" }).sort()).toEqual([
      "store",
      "store/.gitattributes",
      "store/_lock",
      "store/_meta.json",
    ]);
  });
});

test("snapshots round-trip through the memory backend, as bytes and as a file", async () => {
  const [root, directory] = [makeDirectory(), makeDirectory()];
  const source = await open(root);
  for (const name of ["a", "b", "c/d"]) await source.apply("yaml", podManifest(name));
  await source.apply("json", clusterRole);

  const memory = await openMemory();
  await memory.restore(await source.snapshot());
  expect(await stateOf(memory)).toBe(await stateOf(source));
  expect((await memory.get(podRef("a"), "yaml")).body).toEqual(podManifest("a"));

  const path = join(directory, "store.snap");
  await saveSnapshot(memory, path);
  const target = await open(join(directory, "target"));
  await target.apply("yaml", podManifest("other"));
  await loadSnapshot(target, path);
  expect(await stateOf(target)).toBe(await stateOf(source));
  expect(envelopes(join(directory, "target"))).toEqual(envelopes(root));
});

test("a resource in an added format survives a reopen", async () => {
  const root = makeDirectory();
  const note: FormatAdapter = {
    name: "note",
    format: "note",
    reference: (body) => ({ kind: "Note", name: new TextDecoder().decode(body) }),
  };
  const first = await open(root, { adapters: [note] });
  await first.apply("note", new TextEncoder().encode("todo"));
  await first.close();

  const second = await open(root, { adapters: [note] });
  const { body } = await second.get({ kind: "Note", name: "todo" }, "note");
  expect(new TextDecoder().decode(body)).toBe("todo");
});
