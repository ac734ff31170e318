/** A handle tells a rollback from damage, and both from the ordinary work of other handles. */

import { beforeEach, expect, test } from "vitest";
import { commitKey } from "../../src/object-store/layout/keys.ts";
import { body, failure, settle } from "../backend/support.ts";
import { commit, History, namesIn } from "./history.ts";

let history: History;
/** Leaves only the resource `a`, at position 1. */
let rollBack: ReturnType<History["backUp"]>;
beforeEach(async () => {
  history = new History();
  await history.write("a");
  rollBack = history.backUp();
  await history.write("b");
});

function damage(key: string): void {
  history.bucket.objects.set(key, Uint8Array.of(1));
}

test("a handle keeps its state if a commit that it has read is damaged", async () => {
  const store = await history.open();
  damage(commitKey(2));
  await history.clock.move(10_000);
  expect(await namesIn(store)).toEqual(["a", "b"]);
  expect(history.sent.at(-2)).toBe("get 2.commit");
});

test("commits that were read before a failure are checked after it", async () => {
  history.after(/get 2.commit/, () => {});
  history.fail(/list/, () => rollBack("other"));
  expect(await namesIn(await history.open())).toEqual(["a", "other"]);
});

test("a handle's own commit is read if another call has failed since it was sent", async () => {
  const store = await history.open();
  const loseCommit = history.backUp();
  history.after(/create 3.commit/, async () => {
    // This read meets the failover, and finds the handle's state on the new server.
    await namesIn(store);
    await history.write("other");
  });
  history.fail(/list/, () => loseCommit());
  await store.apply("native", body("c"));
  expect(await history.storedNames()).toEqual(["a", "b", "c", "other"]);
});

test("one list that misses the last commit is no rollback", async () => {
  const store = await history.open();
  history.at(/list 2/, () => ({ keys: ["engenho-format"] }));
  expect(await namesIn(store)).toEqual(["a", "b"]);
});

test("a freed number that a paused writer has used again is no rollback", async () => {
  const putBack = history.backUp();
  await rollBack("late");
  const late = history.bucket.objects.get(commitKey(2)) as Uint8Array;
  await putBack();
  const store = await history.open();
  await history.compact();
  history.bucket.objects.set(commitKey(2), late);
  await history.clock.move(10_000);
  expect(await namesIn(store)).toEqual(["a", "b"]);
  expect(store.diagnostics().feed).not.toHaveProperty("rollbacks");
});

test("another history is noticed although only its checkpoint is left", async () => {
  const store = await history.open();
  await rollBack("other");
  await history.compact();
  await history.clock.move(10_000);
  expect(await namesIn(store)).toEqual(["a", "other"]);
});

test("a shorter log is noticed at once, although no request has failed", async () => {
  const store = await history.open();
  await rollBack();
  expect((await failure(namesIn(store))).code).toBe("unavailable");
  await settle();
  expect(await namesIn(store)).toEqual(["a"]);
});

test("a handle that has met damage verifies its state, which the repair may replace", async () => {
  const store = await history.open();
  await history.write("c");
  damage(commitKey(3));
  await failure(namesIn(store));
  await rollBack("other");
  expect(await namesIn(store)).toEqual(["a", "other"]);
});

test("a rollback that two calls notice causes one reload", async () => {
  const store = await history.open();
  await rollBack();
  await history.clock.move(10_000);
  history.after(/get 2.commit/, () => failure(store.apply("native", body("c"))).then(settle));
  await Promise.allSettled([namesIn(store)]);
  await settle();
  expect(store.diagnostics().feed).toMatchObject({ rollbacks: 1 });
});

test("a commit that is withdrawn after it was listed is no damage", async () => {
  history.before(/get 2.commit/, () => rollBack());
  expect(await namesIn(await history.open())).toEqual(["a"]);
});

test("a commit that is put back during a read is no damage", async () => {
  const putBack = history.backUp();
  history.bucket.objects.delete(commitKey(1));
  history.after(/get 1.commit/, () => putBack());
  expect(await namesIn(await history.open())).toEqual(["a", "b"]);
});

test("commits from two histories are not taken for a stray one", async () => {
  await history.write("c");
  history.before(/get 3.commit/, () => rollBack("x", "y"));
  expect(await namesIn(await history.open())).toEqual(["a", "x", "y"]);
});

test("a damaged commit is passed by way of a later checkpoint", async () => {
  const store = await history.open();
  await commit(await history.open(), 30);
  damage(commitKey(5));
  expect(await namesIn(store)).toEqual(["a", "b", "busy"]);
});

async function replaceCheckpoint(): Promise<void> {
  await history.write(`c${history.sent.length}`);
  await history.compact();
}

test("a checkpoint that is replaced after it was listed is no damage", async () => {
  await history.compact();
  history.before(/get.*checkpoint/, replaceCheckpoint);
  expect(await namesIn(await history.open())).toHaveLength(3);
});

test("a clean-up keeps the previous checkpoint, which an open may be about to read", async () => {
  const store = await history.open();
  while (!history.sent.some((request) => request.startsWith("remove"))) await commit(store, 32);
  expect(history.bucket.keys(/checkpoint/)).toHaveLength(2);
});

test("an open ends if every checkpoint is replaced before it is read", async () => {
  await history.compact();
  for (let round = 0; round < 16; round++) history.before(/get.*checkpoint/, replaceCheckpoint);
  expect((await failure(history.open())).code).toBe("unavailable");
});

test("a removed store is not taken for an empty one", async () => {
  const store = await history.open();
  history.bucket.objects.clear();
  await failure(namesIn(store));
  await Promise.all([failure(namesIn(store)), history.clock.move(30_000)]);
  expect(store.resourceCount()).toBe(2);
});
