/** Group commit: changes that arrive while a batch is being written form the next batch. */
import type { Change, CommitResult } from "./commit-batch.ts";
/** Counts of what was committed since the store was opened. */
export interface CommitStatistics {
    /** The number of batches committed. */
    batches: number;
    /** The number of applies and deletes committed. */
    changes: number;
    /** The number of changes in the largest batch. */
    largestBatch: number;
    /** The number of fsync calls, including those for restores and metadata. */
    syncs: number;
}
/** Queues changes and commits them in batches. */
export declare class GroupCommit {
    #private;
    readonly statistics: CommitStatistics;
    /**
     * @param commit Returns an error or undefined for each change. If it throws, every change fails.
     * @param maxInFlight The maximum number of batches in flight.
     */
    constructor(commit: (changes: readonly Change[]) => Promise<CommitResult>, maxInFlight: number);
    /** Resolves when the change has the store's configured durability. */
    add(change: Change): Promise<void>;
}
//# sourceMappingURL=group-commit.d.ts.map