/** The events of a driver's change stream. */
import type { ResourceRef } from "../contract/index.ts";
import type { DamagedEntry, StoredEntry } from "./stored-entry.ts";
/**
 * A point in the system's history, such as an etcd revision, a log index or the driver's own
 * counter. The SDK only compares positions.
 */
export type Position = bigint;
/** A change to one object. Repeating an entry with the same revision is harmless. */
export type StoreChange = {
    /** Created or replaced. */
    readonly type: "put";
    /** The new entry. The SDK keeps its bytes, so do not modify them afterwards. */
    readonly entry: StoredEntry;
} | {
    /** Removed. It is harmless to report the removal of a resource that did not exist. */
    readonly type: "remove";
    /** The removed resource. Omit `namespace` if it is cluster-scoped; null is an error. */
    readonly ref: ResourceRef;
} | {
    /**
     * An object exists but cannot be read. A later put or remove of its reference clears this.
     */
    readonly type: "damage";
    /** The corrupt object. */
    readonly damaged: DamagedEntry;
} | {
    /**
     * A corrupt object is gone or no longer relevant. Use it if the reference is unknown;
     * otherwise report a put or remove.
     */
    readonly type: "mended";
    /** The {@link DamagedEntry.where} that was reported. */
    readonly where: string;
};
/** An event of the change stream that `Driver.changes` returns. */
export type FeedEvent = {
    /** All changes at one position. Readers see them together, never half of a transaction. */
    readonly type: "changes";
    /**
     * Must be higher than the previous event's. Events at or before `from` are ignored, so a
     * stream may start early.
     */
    readonly position: Position;
    /** The changes, in order. Empty if the position advanced without a change to this store. */
    readonly changes: readonly StoreChange[];
} | {
    /**
     * Some changes are lost, for example because the history was trimmed. This ends the stream.
     * The SDK reloads the store and resets all watches.
     */
    readonly type: "gap";
    /** A one-line explanation, which watches receive with their `reset`. */
    readonly reason: string;
    /**
     * Set to true if the system was restored from a backup, so that acknowledged writes may be
     * lost and positions reused. Calls that are waiting for a position then fail with outcome
     * `unknown`. Default: true only if the reloaded position is lower.
     */
    readonly isOtherHistory?: boolean;
};
//# sourceMappingURL=feed-event.d.ts.map