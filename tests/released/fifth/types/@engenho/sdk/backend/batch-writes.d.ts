/** Lets a driver store many queued writes with one call. */
import { type ResourceRef } from "../contract/index.ts";
import type { Driver, Expected, Written } from "./driver.ts";
import type { StoredEntry } from "./stored-entry.ts";
/** One write of a batch. No two writes of a batch have the same reference. */
export interface BatchedWrite {
    /** The resource. */
    readonly ref: ResourceRef;
    /** The entry to store, or undefined to remove the resource. */
    readonly entry: StoredEntry | undefined;
    /** What this write must find in the system. */
    readonly expected: Expected;
}
/**
 * Returns a driver's `put`, `remove` and `maxConcurrentWrites`. One batch is in flight at a time,
 * and the writes that arrive meanwhile share the next one. A lone write is sent at once.
 *
 * @param writeMany Stores a batch, and returns one result for each write, in the same order. A
 *   write whose `expected` does not match is left out, and its result is `"conflict"`. An error
 *   fails the whole batch, so its `outcome` must be true of every write.
 * @throws TypeError for an invalid argument.
 *
 * @example
 * const driver = withPolling({ load, ...batchWrites(writeMany), close }, { latest, readAfter });
 */
export declare function batchWrites(writeMany: (writes: readonly BatchedWrite[]) => Promise<readonly (Written | "conflict")[]>, limits?: {
    /** The most writes in a batch. Default: 256. */
    readonly maxWrites?: number | undefined;
    /** The most envelope bytes in a batch. A larger write is sent alone. Default: 4 MiB. */
    readonly maxBytes?: number | undefined;
}): Pick<Driver, "put" | "remove" | "maxConcurrentWrites">;
//# sourceMappingURL=batch-writes.d.ts.map