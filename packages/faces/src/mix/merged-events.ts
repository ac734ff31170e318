/** Buffers the events of several parts' watches, and puts them in the order of one watch. */

import { compareReferences, type Cursor, type StoreBackend, type WatchEvent } from "@engenho/sdk";
import { Fifo } from "@engenho/sdk/internal";
import type { Cursors } from "./cursors.ts";
import { withoutPosition } from "./positions.ts";

export type PartEvent = Exclude<WatchEvent, { readonly type: "reset" }>;

type Change = Extract<WatchEvent, { readonly resource: unknown }>;

/** The events that precede a part's first bookmark. */
interface Replay {
  readonly changes: Fifo<Change>;
  /** The cursor of that bookmark, once it has arrived. */
  end: Cursor | undefined;
}

/** The order is: the parts' replays in list order, one bookmark, and the later events of all. */
export class MergedEvents {
  readonly #replays = new Map<StoreBackend, Replay>();
  readonly #live = new Fifo<{ readonly part: StoreBackend; readonly event: PartEvent }>();
  /** How far each part's events have been taken. */
  readonly #cursors: Map<StoreBackend, Cursor>;
  readonly #joined: (cursors: Cursors) => Cursor;
  #hasBookmark = false;
  #endsWithBookmark = false;
  #replayed = 0;
  #waiting = 0;

  constructor(
    parts: Iterable<StoreBackend>,
    joined: (cursors: Cursors) => Cursor,
    since?: Cursors,
  ) {
    for (const part of parts) this.#replays.set(part, { changes: new Fifo(), end: undefined });
    this.#joined = joined;
    this.#cursors = new Map(since);
  }

  get isReplaying(): boolean {
    return !this.#hasBookmark;
  }

  /** The number of changes that were taken before the bookmark. */
  get replayed(): number {
    return this.#replayed;
  }

  /** The number of later changes that have not been taken. */
  get waiting(): number {
    return this.#waiting;
  }

  /** Returns false if the event is left out. */
  add(part: StoreBackend, event: PartEvent): boolean {
    const replay = this.#replays.get(part);
    if (replay !== undefined && replay.end === undefined) {
      if (event.type === "bookmark") replay.end = event.cursor;
      else replay.changes.push(event);
      return true;
    }
    // Bookmarks never make a reader fall behind, so they must not pile up.
    const isBookmark = event.type === "bookmark";
    if (isBookmark && this.#endsWithBookmark && this.#live.length > 0) return false;
    this.#endsWithBookmark = isBookmark;
    if (!isBookmark) this.#waiting++;
    this.#live.push({ part, event });
    return true;
  }

  /** Moves past a change that the reader must not see, unless that would pass a waiting one. */
  skip(part: StoreBackend, { cursor }: PartEvent): void {
    if (this.#hasBookmark && this.#live.length === 0) this.#cursors.set(part, cursor);
  }

  /** Returns undefined if the next event is not known until a part delivers more. */
  take(): WatchEvent | undefined {
    if (!this.#hasBookmark) return this.#takeReplayed();
    const next = this.#live.shift();
    if (next === undefined) return undefined;
    if (next.event.type !== "bookmark") this.#waiting--;
    return this.#pass(next.part, next.event);
  }

  /** Each part replays its state in list order, so the least of their next changes comes first. */
  #takeReplayed(): WatchEvent | undefined {
    let least: { part: StoreBackend; change: Change } | undefined;
    for (const [part, { changes, end }] of this.#replays) {
      const change = changes.first;
      if (change === undefined) {
        if (end === undefined) return undefined;
        this.#cursors.set(part, end);
      } else if (least === undefined || precedes(change, least.change)) least = { part, change };
    }
    if (least === undefined) {
      this.#hasBookmark = true;
      return { type: "bookmark", cursor: this.#joined(this.#cursors) };
    }
    this.#replays.get(least.part)?.changes.shift();
    this.#replayed++;
    return this.#pass(least.part, least.change);
  }

  #pass(part: StoreBackend, event: PartEvent): WatchEvent {
    this.#cursors.set(part, event.cursor);
    const cursor = this.#joined(this.#cursors);
    if (event.type === "bookmark") return { type: event.type, cursor };
    return { type: event.type, resource: withoutPosition(event.resource), cursor };
  }
}

function precedes(one: Change, other: Change): boolean {
  return compareReferences(one.resource.ref, other.resource.ref) < 0;
}
