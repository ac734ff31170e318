/** The store's access to the disk, which tests can replace. */

import type { JobRunner } from "./commit/job.ts";
import { threadRunner } from "./commit/job-runners.ts";
import type { WorkerPlace } from "./commit/file-worker.ts";
import { syncFileOperations } from "./commit/sync-file-operations.ts";
import type { PlatformEvidence } from "./evidence/platform-evidence.ts";
import { type FileOperations, fileOperations } from "./file-operations.ts";
import { appendRunner } from "./journal/append-runner.ts";
import type { Modes } from "./modes.ts";
import type { Owner } from "./ownership.ts";

/**
 * Every modification goes through `operations` or a runner, except for the lock file (see
 * root-lock.ts).
 */
export interface Disk {
  /** Used for infrequent work, such as opening and restoring. */
  readonly operations: FileOperations;
  /** Creates the runners that commit writes and read files. */
  readonly makeRunner: (place: WorkerPlace) => JobRunner;
  /** Replaces the filesystem probes. By default the root itself is probed. */
  readonly gatherEvidence?: (root: string) => Promise<PlatformEvidence>;
  /** Who gets new entries, if not the user of this process. */
  readonly owner?: Owner | undefined;
  /** The modes of new entries. Default: only their owner has access. */
  readonly modes?: Modes | undefined;
}

/** The real disk, with worker threads for writes. */
export const disk: Disk = { operations: fileOperations, makeRunner };

function makeRunner(place: WorkerPlace): JobRunner {
  const threads = threadRunner(place);
  return place.inOrder === true ? appendRunner(place, threads, syncFileOperations) : threads;
}
