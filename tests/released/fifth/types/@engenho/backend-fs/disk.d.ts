/** The store's access to the disk, which tests can replace. */
import type { JobRunner } from "./commit/job.ts";
import type { WorkerPlace } from "./commit/file-worker.ts";
import type { PlatformEvidence } from "./evidence/platform-evidence.ts";
import { type FileOperations } from "./file-operations.ts";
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
}
/** The real disk, with worker threads for writes. */
export declare const disk: Disk;
//# sourceMappingURL=disk.d.ts.map