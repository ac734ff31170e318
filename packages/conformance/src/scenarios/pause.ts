/** Moments in the middle of a call. */

import { setTimeout as sleep } from "node:timers/promises";
import { nextTurn } from "../runner/next-turn.ts";
import { runOutsideScopes } from "../runner/requirement-scope.ts";
import type { Random } from "./random.ts";

/** A store waits for callbacks, for turns of the event loop or for a system: a race needs a rival of the same pace. */
export const paces = ["callbacks", "turns", "milliseconds"] as const;
export type Pace = (typeof paces)[number];

/** Waits for a few units of a pace, or for none. */
export async function pause(random: Random, pace: Pace = random.pick(paces)): Promise<void> {
  for (let left = random.below(pace === "callbacks" ? 16 : 3); left > 0; left--)
    if (pace === "milliseconds") await runOutsideScopes(() => sleep(1));
    else await (pace === "turns" ? nextTurn() : Promise.resolve());
}

/** The same promise, which is awaited later: until then its rejection is no unhandled one. */
export function awaitedLater<T>(promise: Promise<T>): Promise<T> {
  promise.catch(() => {});
  return promise;
}
