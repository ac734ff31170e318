/** Tells a slow machine from a store that hangs: by how long a piece of bare work takes. */

import { formatDuration } from "./deadline.ts";

/** Says, in words, how slow the machine is at this moment; undefined where it is not. */
export type MeasureSlowness = () => string | undefined;

/** Long enough that a machine with other things to do interrupts it, in milliseconds of the processor. */
const workMs = 100;

/** From this on it is the machine that is slow: a run's own processes and threads together stay below it. */
const slowFactor = 2;

/** Works for a tenth of a second of the processor, and compares that with the time that went by. */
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
