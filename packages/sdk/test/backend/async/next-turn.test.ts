/** A turn of the event loop, by whatever an engine has for it. */

import { afterEach, expect, test, vi } from "vitest";

afterEach(() => {
  vi.unstubAllGlobals();
  // Later files of this process must not get the module that has found no setImmediate.
  vi.resetModules();
});

test.each([
  { has: "setImmediate", lacks: [] },
  { has: "MessageChannel", lacks: ["setImmediate"] },
  { has: "setTimeout alone", lacks: ["setImmediate", "MessageChannel"] },
])("timers go on where there is $has", async ({ lacks }) => {
  for (const name of lacks) vi.stubGlobal(name, undefined);
  vi.resetModules();
  const { nextTurn } = await import("../../../src/backend/async/next-turn.ts");
  let hasPassed = false;
  setTimeout(() => (hasPassed = true), 0);
  for (let turns = 0; !hasPassed && turns < 1_000_000; turns++) await nextTurn();
  expect(hasPassed).toBe(true);
});
