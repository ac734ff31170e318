/** A job runner for stores that mostly live for a few writes. */

import { fileOperations } from "../file-operations.ts";
import type { WorkerPlace } from "./file-worker.ts";
import type { JobRunner } from "./job.ts";
import { inProcessRunner, threadRunner } from "./job-runners.ts";

/** Handling this many files on the calling thread costs about as much as starting the threads. */
const filesBeforeThreads = 500;

/**
 * Runs the first jobs and reads on the calling thread, and starts threads only for a busy store.
 */
export function lateThreadRunner(place: WorkerPlace): JobRunner {
  const threads = threadRunner(place);
  // Two runners would not keep one order.
  if (place.inOrder === true) return threads;
  const inProcess = inProcessRunner(place, fileOperations);
  let files = 0;
  const current = (): JobRunner => (files > filesBeforeThreads ? threads : inProcess);
  const runnerFor = (count: number): JobRunner => {
    files += count;
    return current();
  };
  return {
    get parallel() {
      return current().parallel;
    },
    run: (jobs) => runnerFor(jobs.length).run(jobs),
    list: (directory) => runnerFor(1).list(directory),
    read: (directory, names, bytes) => runnerFor(names.length).read(directory, names, bytes),
    close: () => threads.close(),
  };
}
