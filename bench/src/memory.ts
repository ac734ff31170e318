/** Measures the memory that a run retains, in a separate process. */

import { execFile } from "node:child_process";
import { promisify } from "node:util";
import type { Size } from "./bench-case.ts";

/** Identifies the contestant that a child process measures. */
export interface MemoryTask {
  readonly suite: string;
  readonly case: string;
  readonly contestant: string;
  readonly size: Size;
}

/** The growth in bytes from before the run to after it, each taken after garbage collection. */
export interface MemorySample {
  /** The resident set size of the process. */
  readonly figure: number;
  /** V8's heap plus the array buffers outside it. Absent if the trial reports a size itself. */
  readonly heap?: number;
}

/** Runs one contestant in a separate process. */
export async function measureMemory(task: MemoryTask): Promise<MemorySample> {
  const { stdout } = await promisify(execFile)(process.execPath, [
    "--expose-gc",
    "--conditions=@engenho/source",
    new URL("memory-child.ts", import.meta.url).pathname,
    JSON.stringify(task),
  ]);
  return JSON.parse(stdout) as MemorySample;
}
