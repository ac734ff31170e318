/**
 * The write-ahead journal: acknowledges changes after one append, and writes their files in the
 * background.
 */
import type { Change } from "../commit/commit-batch.ts";
import { type CommitStatistics } from "../commit/group-commit.ts";
import type { DurableTree } from "../durable-tree.ts";
/** The journal's backlog. */
export interface JournalStatistics {
    /** The number of files not yet written. */
    readonly pending: number;
    /** The size of their pending records in bytes. */
    readonly pendingBytes: number;
    /** Why files currently cannot be written, or null. */
    readonly problem: string | null;
}
/**
 * The journal of one open store. Acknowledged changes are durable; their files are current after
 * {@link drain}.
 */
export declare class Journal {
    #private;
    constructor(tree: DurableTree);
    /** Counts of acknowledged changes and of appends. */
    get commits(): Omit<CommitStatistics, "syncs">;
    get statistics(): JournalStatistics;
    /**
     * Resolves when the change is durable. Two changes to one file must not be in flight together.
     */
    commit(change: Change): Promise<void>;
    /**
     * Resolves when every change acknowledged before the call is in its file and removed from the
     * journal.
     */
    drain(): Promise<void>;
    /**
     * Flushes and removes the journal. Changes that cannot be written stay in it for the next open.
     */
    close(): Promise<void>;
}
//# sourceMappingURL=journal.d.ts.map