/** The fake clock. */

import { ManualClock, settled } from "@engenho/testbed";
import { expect, test } from "vitest";

test("timers fire in order and on time, and promises settle between them", async () => {
  const clock = new ManualClock();
  const log: string[] = [];
  const note = (what: string): void => void log.push(`${what} at ${clock.now()}`);
  const wait = (ms: number): Promise<void> =>
    new Promise((resolve) => void clock.setTimeout(resolve, ms));
  clock.setTimeout(() => note("last"), 30);
  clock.setTimeout(() => note("also last"), 30);
  void wait(10)
    .then(() => wait(5))
    .then(() => note("in two steps"));
  await clock.move(29);
  expect([clock.now(), ...log]).toEqual([29, "in two steps at 15"]);
  await clock.move(1);
  expect(log.slice(1)).toEqual(["last at 30", "also last at 30"]);
});

test("a cleared timer does not fire", async () => {
  const clock = new ManualClock();
  const calls: number[] = [];
  for (const ms of [0, 1]) clock.clearTimeout(clock.setTimeout(() => calls.push(ms), ms));
  clock.clearTimeout(undefined);
  await clock.move(10);
  expect(calls).toEqual([]);
});

test("a timer of 0 ms fires once, asynchronously, without a move", async () => {
  const clock = new ManualClock();
  let calls = 0;
  clock.setTimeout(() => calls++, 0);
  expect(calls).toBe(0);
  await settled();
  await clock.move(1);
  expect(calls).toBe(1);
});
