/** A change stream for systems that have a log, but cannot push it. */
import { type Clock } from "../async/clock.ts";
import type { Driver } from "../driver.ts";
import type { Position, StoreChange } from "../feed-event.ts";
/** Everything that one write changed. */
export interface LogRecord {
    /** The position that the write returned. */
    readonly position: Position;
    /** The position of this store's record before it. Default: `position - 1n`. */
    readonly previous?: Position | undefined;
    /** The changes, in order. */
    readonly changes: readonly StoreChange[];
}
/** A log of a store's writes. Its oldest records may be removed at any time. */
export interface PolledLog {
    /**
     * Returns the position of the last write by any client, even if its record has been removed. It
     * becomes the driver's `sync`.
     */
    latest(signal: AbortSignal): Promise<Position>;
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
/** The result of {@link withPolling}. */
export interface PollingDriver extends Driver {
    /** Polls at once. Call it if the system can notify you that something has changed. */
    wake(): void;
}
/**
 * Returns the driver with `changes` and `sync` added. The stream polls after each write and `sync`,
 * and otherwise every `pollMs`. It reports a gap if records are missing, also at the end of the
 * log, or if the latest position has moved backwards.
 *
 * @throws TypeError or RangeError for an invalid driver or log.
 *
 * @example
 * const driver = withPolling({ load, put, remove, close }, { latest, readAfter });
 */
export declare function withPolling(driver: Driver, log: PolledLog): PollingDriver;
//# sourceMappingURL=with-polling.d.ts.map