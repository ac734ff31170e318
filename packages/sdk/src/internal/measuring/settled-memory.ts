/** Measures the memory that this process retains. */

import { memoryUsage } from "node:process";

/** In bytes. */
interface RetainedMemory {
  /** The resident set size, which includes native code's memory. */
  readonly resident: number;
  /** V8's heap plus the array buffers outside it. */
  readonly heap: number;
}

/**
 * Memory usage after garbage collection. It waits because buffers are freed later, on another
 * thread. The final last-resort collection also releases V8's young generation, which can be 130 MB
 * regardless of what is retained.
 */
export async function settledMemory(): Promise<RetainedMemory> {
  if (globalThis.gc === undefined) throw new Error("start it with --expose-gc");
  for (let i = 0; i < 4; i++) {
    globalThis.gc();
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
  globalThis.gc({ type: "major", execution: "sync", flavor: "last-resort" });
  const { rss, heapUsed, arrayBuffers } = memoryUsage();
  return { resident: rss, heap: heapUsed + arrayBuffers };
}
