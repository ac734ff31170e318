/** Acknowledges changes by one append to a log, and writes the files behind it. */
import type { Change } from "../commit/commit-batch.ts";
import { type CommitStatistics } from "../commit/group-commit.ts";
import type { DurableTree } from "../durable-tree.ts";
/** What the journal tells of itself. */
export interface JournalStatistics {
    /** Files that are not written yet. */
    readonly pending: number;
    /** The bytes of their newest records. */
    readonly pendingBytes: number;
    /** Why files cannot be written at the moment; null if they can. */
    readonly problem: string | null;
}
/** The journal of one open store. What it acknowledges is durable; the files are there after {@link drain}. */
export declare class Journal {
    #private;
    constructor(tree: DurableTree);
    /** What was acknowledged, in how many appends. */
    get commits(): Omit<CommitStatistics, "syncs">;
    get statistics(): JournalStatistics;
    /** Resolves when the change is in the log for good, or made. No two of one file at once. */
    commit(change: Change): Promise<void>;
    /** Resolves when every change acknowledged before the call is in its file, and its record gone. */
    drain(): Promise<void>;
    /** Writes all files, if it can; what it cannot write, or not remove, stays in the log. */
    close(): Promise<void>;
}
//# sourceMappingURL=journal.d.ts.map