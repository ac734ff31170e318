/** Reads a polled log, and checks every reply against the history that the handle has seen. */

import { BackendError } from "../../contract/index.ts";
import { checkChange, checkPosition } from "../changes/event-order.ts";
import { RollbackError } from "../changes/rollback.ts";
import type { FeedEvent, Position } from "../feed-event.ts";
import type { History } from "./history.ts";
import type { LogRecord, PolledLog } from "./polled-log.ts";
import type { Page } from "./poller.ts";
import type { SlowPages } from "./slow-pages.ts";
import { wrongResult } from "../wrong-result.ts";

const emptyPage: Page = { events: [], more: false };

/** Makes the requests of one poll or `sync`. Its results are void if the history is then lost. */
export class LogReader {
  readonly #log: PolledLog;
  readonly #history: History;
  readonly #slowPages: SlowPages;
  readonly #signal: AbortSignal;

  constructor(log: PolledLog, history: History, slowPages: SlowPages, signal: AbortSignal) {
    this.#log = log;
    this.#history = history;
    this.#slowPages = slowPages;
    this.#signal = signal;
  }

  async latest(): Promise<Position> {
    const floor = this.#history.highest;
    const reply = await this.#askLatest();
    const head = typeof reply === "object" ? reply : undefined;
    const position = checkPosition(head?.position ?? reply, "latest", "log");
    this.#history.endedAt(position, floor);
    this.#history.expect(position, head?.commitId);
    return position;
  }

  /** @param known A position that the system has just reported. It saves the call of `latest`. */
  async pageAfter(after: Position, known: Position | undefined): Promise<Page> {
    if (this.#history.rollback !== undefined) return emptyPage;
    if (known !== undefined) {
      if (known <= after) return emptyPage;
      const records = await this.#recordsAfter(after);
      if (records.length > 0) return this.#pageOf(records, after, known);
    }
    // Take the position first: the records up to it must then exist, or have been removed.
    const latest = await this.latest();
    this.#history.endedAt(latest, after);
    if (latest <= after) return emptyPage;
    if (this.#slowPages.isHopeless(after)) return { events: [tooSlowAfter(after)], more: false };
    const records = await this.#recordsAfter(after);
    if (records.length === 0) return { events: [missingAfter(after)], more: false };
    return this.#pageOf(records, after, latest);
  }

  /** The SDK's own logs can find a rollback that no position shows. */
  async #askLatest(): ReturnType<PolledLog["latest"]> {
    try {
      return await this.#log.latest(this.#signal);
    } catch (error) {
      if (error instanceof RollbackError) this.#history.lose(error.reason);
      throw error;
    }
  }

  async #recordsAfter(after: Position): Promise<readonly LogRecord[]> {
    this.#signal.throwIfAborted();
    const records = await this.#slowPages.read(after, this.#signal, () =>
      this.#log.readAfter(after, this.#signal),
    );
    // An iterator has `filter` too, but no length.
    if (typeof records?.filter !== "function" || records.length === undefined)
      throw wrongResult("log.readAfter", "an array of { position, changes }", records);
    const later = records.filter(
      (record) => checkPosition(record?.position, "readAfter", "log") > after,
    );
    let last = after;
    for (const { position } of later) {
      if (position <= last) throw outOfOrder(position, last);
      last = position;
    }
    return later;
  }

  #pageOf(records: readonly LogRecord[], after: Position, latest: Position): Page {
    const events: FeedEvent[] = [];
    let last = after;
    for (const record of records) {
      const { position, previous = position - 1n, changes } = record;
      if (previous > last) return { events: [...events, missingAfter(last)], more: false };
      if (!Array.isArray(changes))
        throw wrongResult("log.readAfter", "each record's changes as an array", changes);
      for (const change of changes) checkChange(change, position, "log.readAfter");
      // No record lies between `previous` and `last`, so both must belong to the same commit.
      this.#history.saw(last, record.previousCommitId);
      this.#history.saw(position, record.commitId);
      events.push({ type: "changes", position, changes });
      last = position;
    }
    return { events, more: last < latest };
  }
}

function missingAfter(position: Position): FeedEvent {
  return { type: "gap", reason: `the log no longer has the record after position ${position}` };
}

function tooSlowAfter(position: Position): FeedEvent {
  return { type: "gap", reason: `the log's page after position ${position} keeps timing out` };
}

function outOfOrder(position: Position, last: Position): BackendError {
  const problem = `log.readAfter returned a page that is out of order, with position ${position} after ${last}`;
  return new BackendError(
    "internal",
    `${problem}: return one record for each position, in ascending numeric order`,
  );
}
