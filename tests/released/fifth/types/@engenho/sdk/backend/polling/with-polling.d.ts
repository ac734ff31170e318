/** A change stream for systems that have a log, but cannot push it. */
import type { Driver } from "../driver.ts";
import type { PolledLog } from "./polled-log.ts";
/** The result of {@link withPolling}. */
export interface PollingDriver extends Driver {
    /** Polls at once. Call it if the system can notify you that something has changed. */
    wake(): void;
}
/**
 * Returns the driver with `changes` and `sync` added. The stream polls when a write or `sync` shows
 * that it is behind, and otherwise every `pollMs`. A write that returns `previous` is not read
 * back. The store is reloaded if records are missing, also at the end of the log, or if positions
 * or commit ids show that the system has lost writes. See docs/shared-stores.md.
 *
 * @throws TypeError or RangeError for an invalid driver or log.
 *
 * @example
 * const driver = withPolling({ load, put, remove, close }, { latest, readAfter });
 */
export declare function withPolling(driver: Driver, log: PolledLog): PollingDriver;
//# sourceMappingURL=with-polling.d.ts.map