/** Short random delays that make calls interleave. */

import { setTimeout as sleep } from "node:timers/promises";
import { nextTurn } from "../../stores/timing/next-turn.ts";
import { runOutsideScopes } from "../../stores/leaks/requirement-scope.ts";
import type { Random } from "./random.ts";

/**
 * A store waits on microtasks, event loop turns or I/O. To race with it, a delay must use the same
 * unit.
 */
export const paces = ["callbacks", "turns", "milliseconds"] as const;
export type Pace = (typeof paces)[number];

/** Waits for zero or more units of a pace. */
export async function pause(random: Random, pace: Pace = random.pick(paces)): Promise<void> {
  for (let left = random.below(pace === "callbacks" ? 16 : 3); left > 0; left--)
    if (pace === "milliseconds") await runOutsideScopes(() => sleep(1));
    else await (pace === "turns" ? nextTurn() : Promise.resolve());
}

/**
 * Returns the same promise, marked as handled, so that it can be awaited later without an unhandled
 * rejection.
 */
export function awaitedLater<T>(promise: Promise<T>): Promise<T> {
  promise.catch(() => {});
  return promise;
}

/** Waits for this many milliseconds. The timer never counts as the backend's leak. */
export function wait(milliseconds: number): Promise<void> {
  return runOutsideScopes(() => sleep(milliseconds));
}
