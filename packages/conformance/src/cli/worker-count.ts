/** The value of `--workers`. */

import { availableParallelism, totalmem } from "node:os";
import { UsageError } from "@engenho/sdk/internal";

/** Each worker loads the whole suite, and beyond this many the longest check sets the time. */
const mostAutomaticWorkers = 8;
const mostWorkers = 64;

/** Enough for a worker with the child processes of its checks, or for the command itself. */
const bytesPerProcess = 512 * 2 ** 20;

/** Parses a number of processes, or `auto` for as many as the processors and the memory allow. */
export function workerCount(text: string): number {
  if (text === "auto")
    return Math.min(availableParallelism(), workersInMemory(), mostAutomaticWorkers);
  const count = Number(text);
  if (/^\d+$/.test(text) && count >= 1 && count <= mostWorkers) return count;
  throw new UsageError(`--workers ${text} must be auto or a number from 1 to ${mostWorkers}`);
}

/** Goes by the limit and not by what is free, so that a machine always gets the same number. */
function workersInMemory(): number {
  // Without a container's limit, this is 0 or larger than any machine.
  const limit = process.constrainedMemory() || Infinity;
  const processes = Math.floor(Math.min(limit, totalmem()) / bytesPerProcess);
  return Math.max(1, processes - 1);
}
