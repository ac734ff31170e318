/** What callers may ask of a verb beside its arguments. */
import type { Cursor, ResourceRef, Revision } from "./resource.ts";
/** Options of every verb that only reads. */
export interface ReadOptions {
    /** Once aborted, the verb rejects with code `aborted`. */
    readonly signal?: AbortSignal;
}
/** Options of restore. */
export interface RestoreOptions extends ReadOptions {
    /**
     * False promises that the snapshot's bytes stay as they are until the restore has resolved or rejected. The backend then need
     * not copy them before it returns, which holds the event loop for as long as a copy takes. Default true.
     */
    readonly copy?: boolean;
}
/** Options of list. All but `signal` need the claim `selection`. */
export interface ListOptions extends ReadOptions {
    /** Only manifests whose `metadata.labels` match, as with `kubectl get -l`: `app=web,tier in (a, b),!old`. */
    readonly labelSelector?: string;
    /** At most so many items, the first in list order; `more` says whether others follow. */
    readonly limit?: number;
    /** Only what follows this reference in list order: the last item of the page before. Each page is of its own instant. */
    readonly after?: ResourceRef;
}
/** Options of apply and delete. */
export interface WriteOptions {
    /**
     * Aborted before the write is handed to the system: nothing happened (`outcome: "none"`).
     * Aborted after that: it may have happened (`outcome: "unknown"`).
     */
    readonly signal?: AbortSignal;
    /**
     * Write only over this revision, else `conflict`. `"absent"` (apply only) creates and never
     * replaces. Default: write over whatever is there.
     */
    readonly ifRevision?: Revision | "absent";
}
/** Options of watch. */
export interface WatchOptions {
    /** Once aborted, the iteration ends. */
    readonly signal?: AbortSignal;
    /** Continue after this point instead of replaying the present state. */
    readonly since?: Cursor;
    /** How many live events may wait for a slow reader before it gets a `reset`. Default 1,024. */
    readonly bufferLimit?: number;
}
//# sourceMappingURL=options.d.ts.map