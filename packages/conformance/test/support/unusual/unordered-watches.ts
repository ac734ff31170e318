/**
 * Watches that keep order only within each resource. The most recently written resource is
 * delivered first.
 */

import {
  type Cursor,
  referenceKey,
  type Resource,
  type StoreBackend,
  type Watch,
  type WatchEvent,
  wrapBackend,
} from "@engenho/sdk";
import { nextTurn } from "../../../src/stores/timing/next-turn.ts";

type ChangeEvent = Extract<WatchEvent, { readonly resource: Resource }>;

/** Wraps a backend so that events of different resources are delivered out of write order. */
export function unorderedWatches(backend: StoreBackend): StoreBackend {
  return wrapBackend(backend, {
    watch: async (kind, namespace, format, { since, ...options } = {}) => {
      const known = since === undefined ? undefined : readCursor(since);
      const given = known === undefined ? options : { ...options, since: known.since };
      return unordered(await backend.watch(kind, namespace, format, given), known);
    },
  });
}

/** What a reader has received: everything up to `since`, and some later events. */
interface Known {
  readonly since: Cursor;
  /** The later events, by their cursors in the inner backend. */
  readonly ahead: readonly Cursor[];
}

const separator = " + ";

function readCursor(cursor: Cursor): Known {
  const [since, ...ahead] = cursor.split(separator) as [Cursor, ...Cursor[]];
  return { since, ahead };
}

function unordered(watch: Watch, known: Known | undefined): Watch {
  const reader = new UnorderedReader(watch[Symbol.asyncIterator](), known);
  return {
    close: () => watch.close(),
    [Symbol.asyncDispose]: () => watch[Symbol.asyncDispose](),
    [Symbol.asyncIterator]: () => ({
      next: () => reader.next(),
      return: async () => {
        await watch.close();
        return { done: true, value: undefined };
      },
    }),
  };
}

class UnorderedReader {
  readonly #events: AsyncIterator<WatchEvent>;
  #reading: Promise<IteratorResult<WatchEvent>> | undefined;
  /** Changes that were read but not yet delivered, in write order. */
  #held: ChangeEvent[] = [];
  /** Whether the initial state is being delivered, which must stay sorted. */
  #isReplay: boolean;
  #since: Cursor | undefined;
  /** Delivered changes that were written after `since`. */
  readonly #ahead: Set<Cursor>;
  /** All changes read after `since`, delivered or not. */
  readonly #seen = new Set<Cursor>();

  constructor(events: AsyncIterator<WatchEvent>, known: Known | undefined) {
    this.#events = events;
    this.#isReplay = known === undefined;
    this.#since = known?.since;
    this.#ahead = new Set(known?.ahead);
  }

  async next(): Promise<IteratorResult<WatchEvent>> {
    for (;;) {
      // Read until no event is ready, or until one that earlier changes must precede.
      const reading = (this.#reading ??= this.#events.next());
      const read = await (this.#held.length === 0 ? reading : firstOf(reading, nextTurn()));
      if (read !== undefined && read.done !== true && this.#isChange(read.value)) {
        this.#reading = undefined;
        this.#seen.add(read.value.cursor);
        if (!this.#ahead.has(read.value.cursor)) this.#held.push(read.value);
      } else if (this.#held.length > 0) {
        return { done: false, value: this.#report() };
      } else if (read !== undefined) {
        this.#reading = undefined;
        return read.done === true ? read : { done: false, value: this.#passOn(read.value) };
      }
    }
  }

  #isChange(event: WatchEvent): event is ChangeEvent {
    return "resource" in event && !this.#isReplay;
  }

  #passOn(event: WatchEvent): WatchEvent {
    if (event.type === "reset") this.#isReplay = true;
    if (event.type !== "bookmark") return event;
    this.#isReplay = false;
    return { ...event, cursor: this.#knowAll(event.cursor) };
  }

  /** The oldest change of the resource that was written last. */
  #report(): WatchEvent {
    const key = ({ resource }: ChangeEvent): string => referenceKey(resource.ref);
    const last = this.#held.at(-1) as ChangeEvent;
    const event = this.#held.find((each) => key(each) === key(last)) as ChangeEvent;
    this.#held = this.#held.filter((each) => each !== event);
    this.#ahead.add(event.cursor);
    const isAll = this.#held.length === 0;
    return { ...event, cursor: isAll ? this.#knowAll([...this.#seen].at(-1)) : this.#cursor() };
  }

  #knowAll(cursor: Cursor | undefined): Cursor {
    this.#since = cursor;
    for (const each of this.#seen) this.#ahead.delete(each);
    this.#seen.clear();
    return this.#cursor();
  }

  #cursor(): Cursor {
    return [this.#since, ...this.#ahead].join(separator) as Cursor;
  }
}

/**
 * Resolves to undefined if the other promise settles first. Rejections are left to the promise's
 * owner.
 */
async function firstOf<T>(promise: Promise<T>, other: Promise<void>): Promise<T | undefined> {
  return await Promise.race([promise, other.then(() => undefined)]).catch(() => undefined);
}
