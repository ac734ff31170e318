/**
 * The production disk without worker threads, which take longer to start from source than most
 * tests run.
 */

import { inProcessRunner } from "../src/commit/job-runners.ts";
import { syncFileOperations } from "../src/commit/sync-file-operations.ts";
import type { Disk } from "../src/disk.ts";
import { fileOperations } from "../src/file-operations.ts";

/** Runs the worker threads' blocking calls on the calling thread. */
export const threadlessDisk: Disk = {
  operations: fileOperations,
  makeRunner: (place) => inProcessRunner(place, syncFileOperations),
};
