/** `mapLimited` keeps its limit and the items' order, and leaves no step running. */

import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, test } from "vitest";
import { mapLimited } from "../../../src/backend/async/map-limited.ts";

test("results keep the items' order, and only `limit` steps run at once", async () => {
  let running = 0;
  let mostRunning = 0;
  const results = await mapLimited([5, 1, 2, 1], 2, async (turns, index) => {
    mostRunning = Math.max(mostRunning, ++running);
    for (let turn = 0; turn < turns; turn++) await nextTurn();
    running--;
    return index;
  });
  expect(results).toEqual([0, 1, 2, 3]);
  expect(mostRunning).toBe(2);
});

test("a failure waits for the steps in flight, and starts no others", async () => {
  const failure = new Error("refused");
  const finished: string[] = [];
  const mapping = mapLimited(["slow", "failing", "queued"], 2, async (item) => {
    if (item === "failing") throw failure;
    await nextTurn();
    finished.push(item);
  });
  await expect(mapping).rejects.toBe(failure);
  expect(finished).toEqual(["slow"]);
});
