import { expect, test } from "vitest";
import { waitUntil, settleUnlessIdle } from "../src/runner/deadline.ts";

test("a condition is looked at many times, however soon the time is up: the event loop may have been held", async () => {
  let looks = 0;
  await waitUntil(() => ++looks === 20, 0);
  expect(looks).toBe(20);
});

test("what takes a few turns is not late because others make each turn long", async () => {
  const work = async (): Promise<string> => {
    for (let turn = 0; turn < 60; turn++) {
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2);
      await new Promise(setImmediate);
    }
    return "done";
  };
  expect(await settleUnlessIdle(work(), 20)).toBe("done");
});
