/** The log that an author gives to `withPolling`. */
import type { Clock } from "../async/clock.ts";
import type { Position, StoreChange } from "../feed-event.ts";
/** Everything that one write changed. */
export interface LogRecord {
    /** The position that the write returned. */
    readonly position: Position;
    /** The position of this store's record before it. Default: `position - 1n`. */
    readonly previous?: Position | undefined;
    /**
     * A random id of the transaction that wrote it. A system that has lost writes uses their
     * positions again, and only the ids then show that its history is another. Default: none.
     */
    readonly commitId?: string | undefined;
    /** The `commitId` of the record before it. Store it with this record, which outlives that one. */
    readonly previousCommitId?: string | undefined;
    /** The changes, in order. */
    readonly changes: readonly StoreChange[];
}
/** The end of a log whose records have commit ids. */
export interface LogHead {
    /** The position of the last write. */
    readonly position: Position;
    /** The {@link LogRecord.commitId} of that write. */
    readonly commitId: string;
}
/** A log of a store's writes. Its oldest records may be removed at any time. */
export interface PolledLog {
    /**
     * Returns the position of the last write by any client, even if its record has been removed. It
     * becomes the driver's `sync`. If the records have commit ids, return the last one too.
     */
    latest(signal: AbortSignal): Promise<Position | LogHead>;
    /**
     * Returns the records after a position, oldest first, without waiting for new ones. It may stop
     * after any number of records, but must return one if there is any.
     */
    readAfter(position: Position, signal: AbortSignal): Promise<readonly LogRecord[]>;
    /** The longest time between two polls, in milliseconds. Default: 500. */
    readonly pollMs?: number | undefined;
    /** The clock for the pauses. Default: `systemClock`. */
    readonly clock?: Clock | undefined;
}
//# sourceMappingURL=polled-log.d.ts.map