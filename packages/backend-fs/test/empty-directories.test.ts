/** Deleted namespaces and kinds leave no directories. */

import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { encodeEnvelope, type ResourceRef, type StoreBackend } from "@engenho/sdk";
import { describe, expect, test } from "vitest";
import { DirectoryPruner } from "../src/commit/directory-pruner.ts";
import { makeDirectory, open } from "./support.ts";

async function create(store: StoreBackend, namespace: string, name = "a"): Promise<ResourceRef> {
  const ref = { kind: "Pod", namespace, name };
  await store.apply("native", encodeEnvelope({ ref, payload: new Uint8Array(1) }));
  return ref;
}

describe.for([false, true])("with journal: %s", (journal) => {
  test("concurrent writers that empty their directories all succeed, and leave none", async () => {
    const root = makeDirectory();
    const store = await open(root, { journal });
    const churn = async (_: unknown, writer: number): Promise<void> => {
      for (let round = 0; round < 8; round++)
        await store.delete(await create(store, `n${(writer + round) % 5}`, `w${writer}`));
    };
    await Promise.all(Array.from({ length: 24 }, churn));
    await store.close();
    expect(readdirSync(root)).not.toContain("Pod");
  });

  test("leftovers go with the first write, and other files and directories stay", async () => {
    const root = makeDirectory();
    await (await open(root)).close();
    for (const path of ["Pod/left", "Pod/noted", "notes/empty"])
      mkdirSync(join(root, path), { recursive: true });
    writeFileSync(join(root, "Pod/noted/.note"), "");
    await (await open(root, { journal })).close();
    expect(readdirSync(join(root, "Pod"))).toContain("left");
    const store = await open(root, { journal });
    await store.delete(await create(store, "noted"));
    await store.close();
    expect(readdirSync(join(root, "Pod"))).toEqual(["noted"]);
    expect(readdirSync(join(root, "notes"))).toEqual(["empty"]);
  });

  test("a restore removes the directories that it has emptied", async () => {
    const root = makeDirectory();
    const store = await open(root, { journal });
    await create(store, "kept");
    const snapshot = await store.snapshot();
    await create(store, "later");
    await store.restore(snapshot);
    expect(readdirSync(join(root, "Pod"))).toEqual(["kept"]);
  });
});

test("a write and the removal of its directory never overlap", async () => {
  const steps: string[] = [];
  const removal = Promise.withResolvers<boolean>();
  const pruner = new DirectoryPruner((directory) => {
    steps.push(`remove ${directory}`);
    return removal.promise;
  });
  pruner.suspect("Pod/shop");
  await pruner.using(["Pod/shop/a"], () => pruner.prune());
  expect(steps).toEqual([]);
  const both = Promise.all([
    pruner.prune(),
    pruner.using(["Pod/shop/a"], async () => steps.push("write")),
  ]);
  expect(steps).toEqual(["remove Pod/shop"]);
  removal.resolve(true);
  await both;
  expect(steps).toEqual(["remove Pod/shop", "write"]);
});

test("a directory goes if its last write ends during the removal of another", async () => {
  const removed: string[] = [];
  const removal = Promise.withResolvers<boolean>();
  const pruner = new DirectoryPruner((directory) => {
    removed.push(directory);
    return removal.promise;
  });
  pruner.suspect("Pod/busy");
  pruner.suspect("Pod/idle");
  const write = pruner.using(["Pod/busy/a"], async () => {});
  const first = pruner.prune();
  await write;
  const second = pruner.prune();
  removal.resolve(true);
  await Promise.all([first, second]);
  expect(removed.slice(-2)).toEqual(["Pod/busy", "Pod"]);
});

test("only one directory is removed at a time, because a write waits for only one", async () => {
  const removed: string[] = [];
  const pruner = new DirectoryPruner(async (directory) => {
    removed.push(directory);
    return false;
  });
  pruner.suspect("Pod/first");
  pruner.suspect("Pod/second");
  const both = Promise.all([pruner.prune(), pruner.prune()]);
  expect(removed).toEqual(["Pod/first"]);
  await both;
});
