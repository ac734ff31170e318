/** A change stream for systems that have a log, but cannot push it. */

import { systemClock } from "../async/clock.ts";
import { checkDriver, checkTimeout, copyDriver } from "../check-driver.ts";
import type { Driver } from "../driver.ts";
import { observed } from "../observed.ts";
import { LogFollower } from "./log-follower.ts";
import type { PolledLog } from "./polled-log.ts";

/** The result of {@link withPolling}. */
export interface PollingDriver extends Driver {
  /** Polls at once. Call it if the system can notify you that something has changed. */
  wake(): void;
}

/** How long `close` lets reads finish before it closes the driver under them, in milliseconds. */
const lastReadsMs = 5_000;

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
export function withPolling(driver: Driver, log: PolledLog): PollingDriver {
  const { pollMs = 500, clock = systemClock } = log;
  if (typeof log.latest !== "function" || typeof log.readAfter !== "function")
    throw new TypeError("log.latest and log.readAfter must be functions");
  checkTimeout("pollMs", pollMs);
  const follower = new LogFollower(observed("log", log), pollMs, clock);
  const wake = (): void => follower.wake();

  const inner = copyDriver(driver);
  inner.changes = observed("polledChanges", follower.poller.connect.bind(follower.poller));
  inner.sync = (signal) => follower.sync(signal);
  checkDriver(inner);
  const replaceAll = inner.replaceAll?.bind(inner);
  const syncResource = inner.syncResource?.bind(inner);
  return {
    ...inner,
    load: (signal) => follower.load(() => inner.load(signal), signal),
    put: (entry, expected, signal) =>
      follower.write(() => inner.put(entry, expected, signal), { type: "put", entry }),
    remove: (ref, expected, signal, options) =>
      follower.write(
        () => inner.remove(ref, expected, signal, options),
        expected === undefined ? undefined : { type: "remove", ref },
      ),
    ...(replaceAll && { replaceAll: (entries) => follower.write(() => replaceAll(entries)) }),
    ...(syncResource && {
      syncResource: (ref, signal) => Promise.resolve(syncResource(ref, signal)).finally(wake),
    }),
    async close() {
      await follower.reads.settledWithin(clock, lastReadsMs);
      await inner.close();
    },
    wake,
  };
}
