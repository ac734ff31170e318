/**
 * Commits a batch of changes in three phases: create directories, write temporary files, rename
 * them into place.
 */
import type { JobRunner } from "./job.ts";
import type { TreeProblem } from "./tree-problem.ts";
/** One change to the tree, which succeeds or fails as a whole. Paths are relative to the root. */
export interface Change {
    /** A file to create or replace. */
    readonly put?: {
        readonly path: string;
        readonly bytes: Uint8Array;
        readonly modified?: number;
    };
    /** Files to remove afterwards. A missing file is not an error. */
    readonly removes: readonly string[];
}
/** The result of a batch: an error or undefined for each change, in order. */
export interface CommitResult {
    readonly errors: readonly (Error | undefined)[];
    readonly syncs: number;
}
/** The result of a batch before its problems are converted to errors. */
export interface BatchResult {
    readonly problems: readonly (TreeProblem | undefined)[];
    readonly failure: TreeProblem | undefined;
    readonly syncs: number;
}
/**
 * Commits changes to distinct files. A failed change does not stop the others.
 *
 * @param durable Directories whose entry in their parent is durable. This function adds to the set.
 * @param temporary Returns an unused path for a temporary file.
 */
export declare function commitBatch(runner: JobRunner, changes: readonly Change[], durable: Set<string>, temporary: () => string): Promise<BatchResult>;
/** The ancestors of `paths` that are in the set of durable directories. */
export declare function durableAncestors(paths: readonly string[], durable: ReadonlySet<string>): readonly string[];
//# sourceMappingURL=commit-batch.d.ts.map