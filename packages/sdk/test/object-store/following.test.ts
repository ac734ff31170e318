/** A handle tells a rollback from damage, and both from the ordinary work of other handles. */

import { beforeEach, expect, test } from "vitest";
import { commitKey } from "../../src/object-store/keys.ts";
import { History, namesIn } from "./history.ts";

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

test("one list that misses the last commit is no rollback", async () => {
  const store = await history.open();
  history.at(/list 2/, () => ({ keys: ["engenho-format"] }));
  expect(await namesIn(store)).toEqual(["a", "b"]);
});
