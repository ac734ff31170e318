/** Distinguishes an overloaded machine from a hung store by timing a fixed amount of CPU work. */

import { formatDuration } from "./deadline.ts";

/** CPU milliseconds to spend: long enough for a busy scheduler to interrupt the thread. */
const workMs = 100;

/** The slowdown that counts as overload. The suite's own threads and processes cause less. */
const slowFactor = 2;

/** Spins for 100 ms of CPU time and compares that with the wall time that passed. */
export function measureSlowness(): string | undefined {
  const started = performance.now();
  const before = process.threadCpuUsage();
  for (let worked = 0; worked < workMs;) {
    const { user, system } = process.threadCpuUsage(before);
    worked = (user + system) / 1_000;
  }
  const took = performance.now() - started;
  if (took < slowFactor * workMs) return undefined;
  return `the machine is slow: it took ${formatDuration(took)} for ${formatDuration(workMs)} of work`;
}
