/** Takes a batch of changes through its phases: directories, new files, and only then their places. */
import type { JobRunner } from "./job.ts";
import type { TreeProblem } from "./tree-problem.ts";
/** One change of the tree: it happens whole, or is told to have failed. Paths are relative to the root. */
export interface Change {
    /** A file to put in place of what is there. */
    readonly put?: {
        readonly path: string;
        readonly bytes: Uint8Array;
        readonly modified?: number;
    };
    /** Files to remove after that; ones that are not there are no error. */
    readonly removes: readonly string[];
}
/** What came of a batch, in the order of its changes. */
export interface CommitResult {
    readonly errors: readonly (Error | undefined)[];
    readonly syncs: number;
}
/** What came of one, before anybody made errors of it. */
export interface BatchResult {
    readonly problems: readonly (TreeProblem | undefined)[];
    readonly failure: TreeProblem | undefined;
    readonly syncs: number;
}
/**
 * Commits changes that concern different files. A change with a problem does not keep others from being made.
 *
 * @param durable Directories that are durable in their parents; those that become so are added.
 * @param temporary Names a file under construction that was not there before.
 */
export declare function commitBatch(runner: JobRunner, changes: readonly Change[], durable: Set<string>, temporary: () => string): Promise<BatchResult>;
/** Which of the directories that paths lie in, at every depth, are durable in their parents. */
export declare function durableAncestors(paths: readonly string[], durable: ReadonlySet<string>): readonly string[];
//# sourceMappingURL=commit-batch.d.ts.map