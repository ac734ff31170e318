/**
 * Runs the journal's appends. On a fast disk, the trip to a worker thread and back takes as long as
 * the append itself, so a lone writer's append runs on the calling thread.
 */

import { nextTurn } from "@engenho/sdk";
import type { WorkerPlace } from "../commit/file-worker.ts";
import type { Job, JobResult, JobRunner } from "../commit/job.ts";
import { type JobPlace, runJobs } from "../commit/run-job.ts";
import type { FileOperations } from "../file-operations.ts";

/** While appends take longer than this on average, none may block the event loop. */
const maxBlockingMs = 2;
/** The weight of the last append in that average. */
const smoothing = 0.1;
const maxBlockingBytes = 64 * 1024;

/**
 * @param threads Runs jobs in submission order.
 * @param blocking File operations that complete before they return.
 * @param now Milliseconds.
 */
export function appendRunner(
  place: WorkerPlace,
  threads: JobRunner,
  blocking: FileOperations,
  now: () => number = () => performance.now(),
): JobRunner {
  const here: JobPlace = { ...place, operations: blocking };
  // The disk must first show that it is fast.
  let averageMs = 2 * maxBlockingMs;
  let unfinished = 0;
  /** The last append on this thread, until it ends. Later ones wait for it. */
  let last: Promise<unknown> | undefined;

  const timed = async (
    work: () => Promise<readonly JobResult[]>,
  ): Promise<readonly JobResult[]> => {
    const start = now();
    const results = await work();
    // On a busy host, the trip to the thread alone would make a fast disk look slow for good.
    const ms = results[0]?.workMs ?? now() - start;
    averageMs += smoothing * (ms - averageMs);
    return results;
  };
  const runOnThread = async (jobs: readonly Job[]): Promise<readonly JobResult[]> => {
    // After a failed fsync, `runJobs` refuses every job. Each thread knows only of its own
    // failures.
    if (here.failure !== undefined) return runJobs(here, jobs);
    const results = await timed(() => threads.run(jobs));
    const failure = results.find((result) => result.failure !== undefined)?.failure;
    if (failure !== undefined) here.failure ??= { ...failure, outcome: "none" };
    return results;
  };
  const runHere = async (jobs: readonly Job[]): Promise<readonly JobResult[]> => {
    // Without this, a loop of awaited writes would never let timers and sockets run.
    await nextTurn();
    return timed(() => runJobs(here, jobs));
  };

  return {
    ...threads,
    async run(jobs) {
      const isHere = unfinished === 0 && averageMs < maxBlockingMs && isOneSmallChange(jobs);
      const later = (): Promise<readonly JobResult[]> => runOnThread(jobs);
      const result = isHere ? runHere(jobs) : (last?.then(later, later) ?? later());
      if (isHere) last = result;
      unfinished++;
      try {
        return await result;
      } finally {
        if (--unfinished === 0) last = undefined;
      }
    },
  };
}

function isOneSmallChange([prepare, append]: readonly Job[]): boolean {
  if (prepare?.phase !== "prepare" || append?.phase !== "append") return false;
  return (
    prepare.items.length === 1 && append.items.every(({ length }) => length <= maxBlockingBytes)
  );
}
