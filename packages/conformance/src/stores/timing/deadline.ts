/** Timeouts for promises that may never settle. */

import { nextTurn } from "./next-turn.ts";
import { runOutsideScopes } from "../leaks/requirement-scope.ts";

/** The result of {@link settleWithin} and {@link settleUnlessIdle} when time runs out. */
export const timedOut: unique symbol = Symbol("timed out");

/** Awaits the promise, or returns {@link timedOut} after `milliseconds`. */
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

/** A timeout is counted in this many timer ticks. */
const ticksPerTimeout = 20;

/** Event loop turns to wait after the last tick. A response may be queued behind other checks. */
const graceTurns = 200;

/**
 * Over ten times the progress that any check needs. Beyond it, a store is producing endless output.
 */
export const mostProgress = 100_000;

/**
 * Awaits the promise, or returns {@link timedOut} after `milliseconds` without progress in the
 * scope, or once progress exceeds {@link mostProgress}. Time is counted in timer ticks and a late
 * tick counts once, so a suspended machine or a blocked event loop does not use up the timeout.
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
      else if (idle === ticksPerTimeout) void giveUp(seen);
    };
    const giveUp = async (progress: number): Promise<void> => {
      for (let turn = 0; turn < graceTurns; turn++) await nextTurn();
      if (scope.progress === progress) resolve(timedOut);
    };
    timer = runOutsideScopes(() => setInterval(tick, milliseconds / ticksPerTimeout));
  });
  try {
    return await Promise.race([promise, limit]);
  } finally {
    clearInterval(timer);
  }
}

/** Minimum number of polls. A blocked event loop can use up the timeout before the first one. */
const minimumPolls = 100;

/**
 * Polls until the condition holds or about `milliseconds` pass. Waits at least two event loop
 * turns.
 */
export async function waitUntil(condition: () => boolean, milliseconds: number): Promise<void> {
  const end = performance.now() + milliseconds;
  await nextTurn();
  await nextTurn();
  for (let polls = 0; !condition() && (polls < minimumPolls || performance.now() < end); polls++) {
    await new Promise((resolve) => runOutsideScopes(() => setTimeout(resolve, 2)));
  }
}

/** `10 s`, `250 ms`. */
export function formatDuration(milliseconds: number): string {
  if (milliseconds < 1000) return `${Math.round(milliseconds)} ms`;
  return `${Number((milliseconds / 1000).toFixed(1))} s`;
}
