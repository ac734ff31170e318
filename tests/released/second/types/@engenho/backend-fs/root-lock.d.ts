/** One process per root: a kernel lock on `{root}/_lock`, gone with the process however it ends. */
/** The file whose lock stands for the root. It is never unlinked: a second one could be locked beside it. */
export declare const lockFile = "_lock";
/** A root that is ours. */
export interface RootLock {
    /**
     * Locks another file of the store as well, once: whoever moves `_lock` away, and opens a store over a new
     * one, meets this. A file that this user cannot write to cannot be locked, and is let go.
     *
     * @throws BackendError `locked` if another handle has it, or ours has lost its `_lock` meanwhile.
     */
    holdToo(name: string): Promise<void>;
    /** Lets others open the root. Idempotent. */
    release(): Promise<void>;
}
/**
 * Locks a root for this handle alone; other handles of this process are excluded as well.
 *
 * @throws BackendError `locked` if another one holds it, `conflict` if `_lock` is not a regular file.
 */
export declare function lockRoot(root: string): Promise<RootLock>;
//# sourceMappingURL=root-lock.d.ts.map