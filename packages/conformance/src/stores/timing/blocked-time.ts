/**
 * Measures how long this process's event loop is blocked, as by a synchronous hook. No store can
 * read a reply during that time, although its client's timers keep running.
 */

import { runOutsideScopes } from "../leaks/requirement-scope.ts";

const tickMs = 100;

/** Bound now, because a time jump replaces the method. */
const now = performance.now.bind(performance);

let lastTick: number | undefined;
let totalMs = 0;

/** A counter of blocked milliseconds. Only differences have a meaning. */
export function blockedMs(): number {
  if (lastTick === undefined) {
    lastTick = now();
    runOutsideScopes(() => setInterval(tick, tickMs).unref());
  }
  // A client's timer may fire before the overdue tick.
  const lateMs = now() - lastTick - tickMs;
  return totalMs + (lateMs > tickMs ? lateMs : 0);
}

/** Like `performance.now`, but it leaves out blocked time. Use it for a store's deadlines. */
export function unblockedNow(): number {
  return now() - blockedMs();
}

function tick(): void {
  totalMs = blockedMs();
  lastTick = now();
}
