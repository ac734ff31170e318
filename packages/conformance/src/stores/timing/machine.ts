/** Distinguishes an overloaded machine from a hung store by timing a fixed amount of CPU work. */

import { formatDuration } from "./deadline.ts";

/** CPU milliseconds to spend: long enough for a busy scheduler to interrupt the thread. */
const workMs = 100;

/** The slowdown that counts as overload. The suite's own threads and processes cause less. */
const slowFactor = 2;

/** No correct store needs longer for one result on an idle machine. */
const ampleMs = 5_000;

/** Load comes in bursts. Timeouts of one moment get one judgement, by its worst measurement. */
const momentMs = 15_000;
let worst = { at: -Infinity, took: 0 };

/**
 * Spins for 100 ms of CPU time and compares that with the wall time that passed.
 *
 * @param limitMs The limit that expired. A machine at half speed does not explain 30 s of silence.
 */
export function measureSlowness(limitMs: number = 0): string | undefined {
  const started = performance.now();
  const before = process.threadCpuUsage();
  for (let worked = 0; worked < workMs;) {
    const { user, system } = process.threadCpuUsage(before);
    worked = (user + system) / 1_000;
  }
  const latest = { at: started, took: performance.now() - started };
  if (latest.took > worst.took || Math.abs(latest.at - worst.at) > momentMs) worst = latest;
  const { took } = worst;
  if (took < Math.max(slowFactor, limitMs / ampleMs) * workMs) return undefined;
  return `the machine is slow: it took ${formatDuration(took)} for ${formatDuration(workMs)} of work`;
}
