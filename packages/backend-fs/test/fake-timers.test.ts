/**
 * The store works with fake timers that were installed before it was imported, and a frozen clock.
 */

import { cpSync } from "node:fs";
import { expect, test, vi } from "vitest";
import { makeDirectory, open, openWithThreads, podManifest } from "./support.ts";

vi.hoisted(() => void vi.useFakeTimers());

const names = (count: number): readonly string[] =>
  Array.from({ length: count }, (_, i) => `p${i}`);

test("repeated concurrent writes complete", async () => {
  const store = await openWithThreads(makeDirectory());
  for (const count of [8, 16, 24])
    await Promise.all(names(count).map((name) => store.apply("yaml", podManifest(name))));
  await store.restore(await store.snapshot());
  expect(store.resourceCount()).toBe(24);
});

test("a long journal is replayed", async () => {
  const [root, copy] = [makeDirectory(), makeDirectory()];
  const store = await open(root, { journal: true });
  await Promise.all(names(600).map((name) => store.apply("yaml", podManifest(name))));
  // Leave the journal as a crash would.
  cpSync(root, copy, { recursive: true });
  expect((await open(copy, { durability: "process" })).resourceCount()).toBe(600);
});
