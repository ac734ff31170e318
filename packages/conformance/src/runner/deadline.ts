/** Bounds how long the engine waits for code that may never settle. */

import { nextTurn } from "./next-turn.ts";
import { runOutsideScopes } from "./requirement-scope.ts";

/** What {@link settleWithin} and its like yield once the time is up. */
export const timedOut: unique symbol = Symbol("timed out");

/** The promise's outcome, or {@link timedOut} after `milliseconds`; what it does later is ignored. */
export async function settleWithin<T>(
  promise: Promise<T>,
  milliseconds: number,
): Promise<T | typeof timedOut> {
  let timer: NodeJS.Timeout | undefined;
  const limit = new Promise<typeof timedOut>((resolve) => {
    timer = runOutsideScopes(() => setTimeout(() => resolve(timedOut), milliseconds));
  });
  try {
    return await Promise.race([promise, limit]);
  } finally {
    clearTimeout(timer);
  }
}

/** In so many ticks a limit is counted. */
const ticksOfALimit = 20;

/** So many turns of the event loop follow them: other checks make turns long, and a store may have to queue for one. */
const turnsOfALimit = 200;

/** No check needs a tenth as much progress: more is a store that never comes to an end. */
export const mostProgress = 100_000;

/**
 * The promise's outcome, or {@link timedOut} once `milliseconds` have gone by, counted in ticks: one that comes late counts
 * once, so that a machine that slept and code that held the event loop take nothing away. They are counted anew from each
 * progress that is noted in the scope, unless that does not end.
 */
export async function settleUnlessIdle<T>(
  promise: Promise<T>,
  milliseconds: number,
  scope: { readonly progress: number; readonly excused?: number } = { progress: 0 },
): Promise<T | typeof timedOut> {
  let timer: NodeJS.Timeout | undefined;
  const limit = new Promise<typeof timedOut>((resolve) => {
    let seen = scope.progress;
    let idle = 0;
    const tick = (): void => {
      idle = scope.progress === seen ? idle + 1 : 0;
      seen = scope.progress;
      if (seen > mostProgress + (scope.excused ?? 0)) resolve(timedOut);
      else if (idle === ticksOfALimit) void giveUp(seen);
    };
    const giveUp = async (progress: number): Promise<void> => {
      for (let turn = 0; turn < turnsOfALimit; turn++) await nextTurn();
      if (scope.progress === progress) resolve(timedOut);
    };
    timer = runOutsideScopes(() => setInterval(tick, milliseconds / ticksOfALimit));
  });
  try {
    return await Promise.race([promise, limit]);
  } finally {
    clearInterval(timer);
  }
}

/** So often a condition is looked at before it counts as failed: time passes unseen while something holds the event loop. */
const leastLooks = 100;

/** Waits until a condition holds, for at least two turns of the event loop and about `milliseconds`, longer on a busy loop. */
export async function waitUntil(condition: () => boolean, milliseconds: number): Promise<void> {
  const end = performance.now() + milliseconds;
  await nextTurn();
  await nextTurn();
  for (let looks = 0; !condition() && (looks < leastLooks || performance.now() < end); looks++) {
    await new Promise((resolve) => runOutsideScopes(() => setTimeout(resolve, 2)));
  }
}

/** `10 s`, `250 ms`. */
export function formatDuration(milliseconds: number): string {
  if (milliseconds < 1000) return `${Math.round(milliseconds)} ms`;
  return `${Number((milliseconds / 1000).toFixed(1))} s`;
}
