/** File errors as plain data. Error objects lose their codes when they are sent between threads. */
import type { BackendError } from "@engenho/sdk";
/** One failed file operation. */
export interface TreeProblem {
    /** The operation and its path, such as `write /srv/store/Pod/default/nginx.envelope`. */
    readonly action: string;
    /** The errno name, such as `ENOSPC`. */
    readonly errno?: string;
    /** The error message. */
    readonly message: string;
    /** Whether the tree may have been changed. */
    readonly outcome: "none" | "unknown";
    /** Set for a failed fsync, which is fatal to the store. */
    readonly isSync?: boolean;
    /** Set if the file did not have the length that an append expected. Nothing was appended. */
    readonly isMisplaced?: boolean;
    /** The complete message, if a foreign file or directory is in the way. */
    readonly conflict?: string;
    /** The runner's error if no thread could run the job. It is never sent between threads. */
    readonly refusal?: BackendError;
}
/** Carries a {@link TreeProblem} as an exception. */
export declare class TreeError extends Error {
    readonly problem: TreeProblem;
    constructor(problem: TreeProblem);
}
/** Wraps a system error in a `TreeError`. An existing `TreeError` is returned unchanged. */
export declare function treeError(error: unknown, action: string, details?: Partial<TreeProblem>): TreeError;
/** Extracts the problem from a `TreeError`. Any other error is a bug and is rethrown. */
export declare function problemOf(error: unknown): TreeProblem;
//# sourceMappingURL=tree-problem.d.ts.map