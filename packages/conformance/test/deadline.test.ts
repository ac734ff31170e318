import { expect, test } from "vitest";
import { waitUntil, settleUnlessIdle } from "../src/stores/timing/deadline.ts";

test("a condition is polled many times even after the timeout, in case the event loop was blocked", async () => {
  let looks = 0;
  await waitUntil(() => ++looks === 20, 0);
  expect(looks).toBe(20);
});

test("work that needs a few event loop turns does not time out because the turns are slow", async () => {
  const work = async (): Promise<string> => {
    for (let turn = 0; turn < 60; turn++) {
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2);
      await new Promise(setImmediate);
    }
    return "done";
  };
  expect(await settleUnlessIdle(work(), 20)).toBe("done");
});
