/** `nextTurn` yields to the event loop with whichever API the engine has. */

import { afterEach, expect, test, vi } from "vitest";

afterEach(() => {
  vi.unstubAllGlobals();
  // Later test files in this process must not get the module instance that saw no setImmediate.
  vi.resetModules();
});

test.each([
  { has: "setImmediate", lacks: [] },
  { has: "MessageChannel", lacks: ["setImmediate"] },
  { has: "setTimeout alone", lacks: ["setImmediate", "MessageChannel"] },
])("lets timers run on an engine with $has", async ({ lacks }) => {
  for (const name of lacks) vi.stubGlobal(name, undefined);
  vi.resetModules();
  const { nextTurn } = await import("../../../src/backend/async/next-turn.ts");
  let hasPassed = false;
  setTimeout(() => (hasPassed = true), 0);
  for (let turns = 0; !hasPassed && turns < 1_000_000; turns++) await nextTurn();
  expect(hasPassed).toBe(true);
});
