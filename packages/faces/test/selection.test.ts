/**
 * The optional parts of the contract in a mix: selectors, pages, kinds, preconditions per kind, and
 * no positions.
 */

import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createFsBackend } from "@engenho/backend-fs";
import { type ListOptions, type StoreBackend, wrapBackend } from "@engenho/sdk";
import { expect, onTestFinished, test } from "vitest";
import { Face, faces, mix } from "../src/index.ts";
import { eventsOf, failureOf, manifest, memory, scheduler } from "./support.ts";

const mixOf = async (backend: StoreBackend) =>
  mix({ routes: [{ namespaces: ["b"], backend }], otherwise: await memory("rest") });

test("pages and selectors match a single store's, even with misplaced resources", async () => {
  const part = await memory("part");
  await using store = await mixOf(part);
  await using single = await memory("single");
  for (const [index, namespace] of [..."abcabcabb"].entries()) {
    const metadata = { name: `pod-${index}`, namespace, labels: { odd: `${index % 2}` } };
    const body = Buffer.from(JSON.stringify({ apiVersion: "v1", kind: "Pod", metadata }));
    for (const one of [store, single]) await one.apply("json", body);
    await part.apply("json", manifest("Pod", `stray-${index}`, index < 5 ? "a" : "z"));
  }
  const pages = async (from: StoreBackend, options: ListOptions): Promise<unknown[]> => {
    const { items, more } = await from.list("Pod", undefined, "json", options);
    const after = items.at(-1)?.ref;
    return [
      items.map(({ ref }) => ref),
      ...(more && after ? await pages(from, { ...options, after }) : []),
    ];
  };
  expect(store.capabilities.selection).toBe(true);
  for (const limit of [1, 2, 3, 4, 9])
    for (const options of [{ limit }, { limit, labelSelector: "odd=1" }])
      expect(await pages(store, options)).toEqual(await pages(single, options));
});

test("a mix rejects list options if one part does not support them", async () => {
  const part = await memory("part");
  await using store = await mixOf(
    wrapBackend(part, { capabilities: { ...part.capabilities, selection: false } }),
  );
  expect(store.capabilities.selection).toBeUndefined();
  expect((await failureOf(store.list("Pod", "a", "json", { limit: 1 }))).code).toBe("unsupported");
});

test("kinds are joined in order, also through a face", async () => {
  await using face = new Face(faces.kubernetes(), await mixOf(await memory("part"))).start();
  for (const [kind, namespace] of [
    ["Secret", "b"],
    ["Pod", "b"],
    ["Pod", "a"],
    ["Job", "a"],
  ] as const)
    await face.apply("json", manifest(kind, "one", namespace));
  expect(await face.kinds?.()).toEqual(["Job", "Pod", "Secret"]);
});

test("a part without conditional deletes disables them only for its own kinds", async () => {
  await using store = await mix({
    routes: [{ kinds: ["Job"], backend: await scheduler() }],
    otherwise: await memory("rest"),
  });
  const remove = async (kind: string): Promise<void> => {
    const { ref, revision } = await store.apply("json", manifest(kind, "one", "a"));
    await store.delete(ref, { ifRevision: revision });
  };
  await remove("Pod");
  expect((await failureOf(remove("Job"))).code).toBe("unsupported");
  expect(store.capabilities.preconditions).toEqual(["create", "replace"]);
});

test("a part's positions are removed from results", async () => {
  const root = await mkdtemp(join(tmpdir(), "engenho-mix-"));
  onTestFinished(() => rm(root, { recursive: true }));
  const part = await createFsBackend({ root });
  await using store = await mixOf(part);
  const { ref } = await store.apply("json", manifest("Pod", "one", "b"));
  expect(await part.get(ref, "json")).toHaveProperty("position");
  const answers = [
    store.capabilities,
    await store.get(ref, "json"),
    await store.list("Pod", "b", "json"),
    await eventsOf(await store.watch("Pod", "b", "json")).next(),
  ];
  expect(JSON.stringify(answers)).not.toContain("position");
});
