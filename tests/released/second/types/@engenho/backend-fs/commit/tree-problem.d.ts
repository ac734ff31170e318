/** What went wrong with a file or directory, as data: it crosses threads, where errors lose their codes. */
import type { BackendError } from "@engenho/sdk";
/** One problem. */
export interface TreeProblem {
    /** What could not be done, with its path: `write /srv/store/Pod/default/nginx.envelope`. */
    readonly action: string;
    /** The operating system's word for why: `ENOSPC`. */
    readonly errno?: string;
    /** Why, in words. */
    readonly message: string;
    /** Whether the tree may have been changed. */
    readonly outcome: "none" | "unknown";
    /** An fsync: nobody can vouch for the store any more. */
    readonly isSync?: boolean;
    /** A file does not end where an append to it was to begin: nothing was added. */
    readonly isMisplaced?: boolean;
    /** Something in the way that is not the store's: the whole sentence. */
    readonly conflict?: string;
    /** The runner's own error where no thread could take the work. It does not cross threads. */
    readonly refusal?: BackendError;
}
/** A problem on its way to whoever reports it. */
export declare class TreeError extends Error {
    readonly problem: TreeProblem;
    constructor(problem: TreeProblem);
}
/** The operating system's error as a problem; one that is a problem already stands. */
export declare function treeError(error: unknown, action: string, details?: Partial<TreeProblem>): TreeError;
/** The problem that was thrown; a bug of ours is thrown on. */
export declare function problemOf(error: unknown): TreeProblem;
//# sourceMappingURL=tree-problem.d.ts.map