/** Commits changes in batches: what is asked for while one batch is on its way to the disk makes the next. */
import type { Change, CommitResult } from "./commit-batch.ts";
/** What was committed since the root was opened. */
export interface CommitStatistics {
    /** How many went to the disk together, taken as one. */
    batches: number;
    /** Applies and deletes. */
    changes: number;
    /** The most changes that one batch had. */
    largestBatch: number;
    /** How many fsyncs were made, those of restores and of the store's own files included. */
    syncs: number;
}
/** The queue before `commitBatch`. */
export declare class GroupCommit {
    #private;
    readonly statistics: CommitStatistics;
    /**
     * @param commit Gives an error or nothing for each change; what it throws is every change's.
     * @param together How many batches may be on their way at once.
     */
    constructor(commit: (changes: readonly Change[]) => Promise<CommitResult>, together: number);
    /** Resolves when the change is as durable as the store promises. */
    add(change: Change): Promise<void>;
}
//# sourceMappingURL=group-commit.d.ts.map