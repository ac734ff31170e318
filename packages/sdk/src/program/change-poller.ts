/** Turns the program's `changes` request, which never blocks, into a stream. */

import { type Position, systemClock } from "../backend/index.ts";
import { type Page, Poller } from "../backend/polling/poller.ts";
import type { Connection } from "./connection.ts";
import { missing, optionalField } from "./fields.ts";
import type { JsonObject } from "./message-reader.ts";
import { MAX_PAGES_WITHOUT_PROGRESS, PAGE_SIZE } from "./paging.ts";
import { ProtocolError } from "./protocol-error.ts";
import { decodeChange, decodePosition } from "./wire.ts";

/** A program's positions need not be consecutive, so only the program can report a gap. */
export function changePoller(connection: Connection, pollMs: number): Poller {
  let pagesWithoutProgress = 0;

  function parse(result: JsonObject, after: Position): Page {
    const reason = optionalField(result, "gap", "string");
    if (reason) return { events: [{ type: "gap", reason }], more: false };
    const events = (optionalField(result, "events", "list of objects") ?? []).map((event) => ({
      type: "changes" as const,
      position: decodePosition(event, "position") ?? missing("position"),
      changes: (optionalField(event, "changes", "list of objects") ?? []).map(decodeChange),
    }));
    // An event that was already delivered may be repeated.
    const fresh = events.filter(({ position }) => position > after);
    const more = optionalField(result, "more", "boolean") ?? false;
    pagesWithoutProgress = more && fresh.length === 0 ? pagesWithoutProgress + 1 : 0;
    if (pagesWithoutProgress >= MAX_PAGES_WITHOUT_PROGRESS) {
      throw new ProtocolError(
        '"more" stays true although no new event comes: set it only when events remain',
      );
    }
    return { events: fresh, more };
  }

  function request(after: Position): Promise<Page> {
    const params = { after: `${after}`, limit: PAGE_SIZE };
    return connection.request("changes", params, (result) => parse(result, after));
  }

  return new Poller(({ after }) => request(after), pollMs, systemClock);
}
