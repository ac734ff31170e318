/** A change stream for systems that have a log, but cannot push it. */

import { CallsInFlight } from "../async/calls-in-flight.ts";
import { type Clock, systemClock } from "../async/clock.ts";
import { checkPosition } from "../changes/event-order.ts";
import { checkDriver, checkTimeout, copyDriver } from "../check-driver.ts";
import type { Driver, Written } from "../driver.ts";
import type { FeedEvent, Position, StoreChange } from "../feed-event.ts";
import { type Page, type Poll, Poller } from "./poller.ts";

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

/** How long `close` lets reads finish before it closes the driver under them, in milliseconds. */
const lastReadsMs = 5_000;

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
export function withPolling(driver: Driver, log: PolledLog): PollingDriver {
  const { pollMs = 500, clock = systemClock } = log;
  if (typeof log.latest !== "function" || typeof log.readAfter !== "function")
    throw new TypeError("log.latest and log.readAfter must be functions");
  checkTimeout("pollMs", pollMs);
  /** The highest position that a write or `sync` has returned since the last poll. */
  let known: Position | undefined;
  /** Whether `wake` was called since the last poll, which must then ask the system. */
  let isNotified = false;
  // Many clients cannot abort a query, and leak if they are closed during one.
  const reads = new CallsInFlight();

  function read(poll: Poll): Promise<Page> {
    const page = readPage(log, poll, poll.isWoken && !isNotified ? known : undefined);
    isNotified = false;
    known = undefined;
    return reads.add(page);
  }
  const poller = new Poller(read, pollMs, clock);

  function wakeFor(position: Position | undefined): void {
    if (typeof position === "bigint" && (known === undefined || position > known)) known = position;
    poller.wake();
  }

  async function waking(writing: Promise<Written | void>): Promise<Written | void> {
    const written = await writing;
    wakeFor(written?.position);
    return written;
  }

  function wake(): void {
    isNotified = true;
    poller.wake();
  }

  const inner = copyDriver(driver);
  inner.changes = (from, signal) => poller.connect(from, signal);
  inner.sync = async (signal) => {
    const position = await reads.add(latestOf(log, signal));
    wakeFor(position);
    return position;
  };
  checkDriver(inner);
  const replaceAll = inner.replaceAll?.bind(inner);
  const syncResource = inner.syncResource?.bind(inner);
  return {
    ...inner,
    put: (entry, expected, signal) => waking(inner.put(entry, expected, signal)),
    remove: (ref, expected, signal, options) =>
      waking(inner.remove(ref, expected, signal, options)),
    ...(replaceAll && { replaceAll: (entries) => waking(replaceAll(entries)) }),
    ...(syncResource && {
      syncResource: (ref, signal) => syncResource(ref, signal).finally(wake),
    }),
    async close() {
      await reads.settledWithin(clock, lastReadsMs);
      await inner.close();
    },
    wake,
  };
}

/** @param known A position that the system has reached. It saves the call of `latest`. */
async function readPage(
  log: PolledLog,
  { after, signal }: Poll,
  known: Position | undefined,
): Promise<Page> {
  if (known === after) return { events: [], more: false };
  if (known !== undefined && known > after) {
    const records = await recordsAfter(log, after, signal);
    if (records.length > 0) return pageOf(records, after, known);
  }
  // Take the position first: the records up to it must then exist, or have been removed.
  const latest = await latestOf(log, signal);
  if (latest === after) return { events: [], more: false };
  if (latest < after) {
    const reason = `the log was rolled back from position ${after} to ${latest}`;
    return { events: [{ type: "gap", reason, isOtherHistory: true }], more: false };
  }
  const records = await recordsAfter(log, after, signal);
  if (records.length === 0) return { events: [missingAfter(after)], more: false };
  return pageOf(records, after, latest);
}

async function latestOf(log: PolledLog, signal: AbortSignal): Promise<Position> {
  return checkPosition(await log.latest(signal), "latest");
}

async function recordsAfter(
  log: PolledLog,
  after: Position,
  signal: AbortSignal,
): Promise<readonly LogRecord[]> {
  signal.throwIfAborted();
  const records = await log.readAfter(after, signal);
  return records.filter(({ position }) => checkPosition(position, "readAfter") > after);
}

function pageOf(records: readonly LogRecord[], after: Position, latest: Position): Page {
  const events: FeedEvent[] = [];
  let last = after;
  for (const { position, previous = position - 1n, changes } of records) {
    if (previous > last) return { events: [...events, missingAfter(last)], more: false };
    events.push({ type: "changes", position, changes });
    last = position;
  }
  return { events, more: last < latest };
}

function missingAfter(position: Position): FeedEvent {
  return { type: "gap", reason: `the log no longer has the record after position ${position}` };
}
