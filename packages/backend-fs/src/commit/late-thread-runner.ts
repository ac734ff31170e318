/** A job runner for stores that mostly live for a few writes. */

import { fileOperations } from "../file-operations.ts";
import type { WorkerPlace } from "./file-worker.ts";
import type { JobRunner } from "./job.ts";
import { inProcessRunner, threadRunner } from "./job-runners.ts";

/** Handling this many files on the calling thread costs about as much as starting the threads. */
const filesBeforeThreads = 500;

/**
 * Runs the first jobs and reads on the calling thread, and starts threads only for a busy store.
 * It does not keep the order of jobs.
 */
export function lateThreadRunner(place: WorkerPlace): JobRunner {
  const threads = threadRunner(place);
  const inProcess = inProcessRunner(place, fileOperations);
  const running = new Set<Promise<unknown>>();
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
    run(jobs) {
      const runner = runnerFor(jobs.reduce((sum, { items }) => sum + items.length, 0));
      const results = runner.run(jobs);
      if (runner === inProcess) running.add(results);
      return results.finally(() => running.delete(results));
    },
    list: (directory) => runnerFor(1).list(directory),
    read: (directory, names, bytes) => runnerFor(names.length).read(directory, names, bytes),
    async close() {
      // The store's lock is released next, so no job may outlast this. Closed threads refuse jobs.
      files = Infinity;
      await Promise.all([threads.close(), Promise.allSettled(running)]);
    },
  };
}
