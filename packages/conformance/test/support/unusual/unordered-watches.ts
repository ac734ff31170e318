/** Watches that keep the order of each resource and no other, as a queue for each would: the latest is told first. */

import {
  type Cursor,
  referenceKey,
  type Resource,
  type StoreBackend,
  type Watch,
  type WatchEvent,
} from "@engenho/sdk";
import { nextTurn } from "../../../src/runner/next-turn.ts";
import { delegate } from "../delegate.ts";

type ChangeEvent = Extract<WatchEvent, { readonly resource: Resource }>;

/** The backend, with events of different resources in another order than that of their writes. */
export function unorderedWatches(backend: StoreBackend): StoreBackend {
  return delegate(backend, {
    watch: async (kind, namespace, format, { since, ...options } = {}) => {
      const known = since === undefined ? undefined : readCursor(since);
      const given = known === undefined ? options : { ...options, since: known.since };
      return unordered(await backend.watch(kind, namespace, format, given), known);
    },
  });
}

/** What a reader has been told: everything up to `since`, and some that came after it. */
interface Known {
  readonly since: Cursor;
  /** By the cursors that they have below. */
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
  /** Changes that were read and are not told yet, in the order of their writes. */
  #held: ChangeEvent[] = [];
  /** Whether the present state is being told, which has an order. */
  #isReplay: boolean;
  #since: Cursor | undefined;
  /** Told, and written after `since`. */
  readonly #ahead: Set<Cursor>;
  /** Read since then, told or not. */
  readonly #seen = new Set<Cursor>();

  constructor(events: AsyncIterator<WatchEvent>, known: Known | undefined) {
    this.#events = events;
    this.#isReplay = known === undefined;
    this.#since = known?.since;
    this.#ahead = new Set(known?.ahead);
  }

  async next(): Promise<IteratorResult<WatchEvent>> {
    for (;;) {
      // Until nothing more is there, or something that no change may be told after.
      const reading = (this.#reading ??= this.#events.next());
      const read = await (this.#held.length === 0 ? reading : firstOf(reading, nextTurn()));
      if (read !== undefined && read.done !== true && this.#isChange(read.value)) {
        this.#reading = undefined;
        this.#seen.add(read.value.cursor);
        if (!this.#ahead.has(read.value.cursor)) this.#held.push(read.value);
      } else if (this.#held.length > 0) {
        return { done: false, value: this.#tell() };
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
  #tell(): WatchEvent {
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

/** Undefined where the other one is first. A rejection is for whoever asks for the promise itself. */
async function firstOf<T>(promise: Promise<T>, other: Promise<void>): Promise<T | undefined> {
  return await Promise.race([promise, other.then(() => undefined)]).catch(() => undefined);
}
