/** Measures a task's allocations: heap growth plus what was garbage collected meanwhile. */

import { GCProfiler } from "node:v8";

/**
 * Returns the bytes allocated on the heap, plus the array buffer memory still held at the end.
 * Requires `--expose-gc`.
 */
export function allocatedBy(task: () => void): number {
  if (globalThis.gc === undefined) throw new Error("allocatedBy needs --expose-gc");
  // Collect earlier garbage first, so that it does not distort this task's count.
  globalThis.gc();
  const collections = new GCProfiler();
  collections.start();
  const before = process.memoryUsage();
  task();
  const after = process.memoryUsage();
  const profile = collections.stop();
  if (profile === undefined) throw new Error("collections were not counted");
  const collected = profile.statistics.reduce(
    (sum, { beforeGC, afterGC }) =>
      sum + beforeGC.heapStatistics.usedHeapSize - afterGC.heapStatistics.usedHeapSize,
    0,
  );
  const outside = Math.max(0, after.arrayBuffers - before.arrayBuffers);
  return after.heapUsed - before.heapUsed + collected + outside;
}
