/** Merges the watches of several parts into one. */

import {
  compareReferences,
  type Cursor,
  type ResourceRef,
  type StoreBackend,
  type Watch,
  type WatchEvent,
} from "@engenho/sdk";
import type { Cursors } from "./cursors.ts";
import { EventQueue } from "./event-queue.ts";
import { withoutPosition } from "./positions.ts";

/** What a joined watch needs from the mix or federation that owns it. */
export interface WatchedParts {
  /** How many live events may be buffered before the reader gets a reset. */
  readonly bufferLimit: number;
  /** Opens a watch on every part, from these cursors or else from the current state. */
  open(since?: Cursors): Promise<ReadonlyMap<StoreBackend, Watch>>;
  /** Whether the routes assign a resource to the part that reported it. */
  isPlaced(ref: ResourceRef, part: StoreBackend): boolean;
  /** Combines the parts' cursors into one. */
  joined(cursors: Cursors): Cursor;
  /**
   * Resolves when no restore is running. A restore resets the parts one by one, but the reader must
   * see only one reset.
   */
  restored(): Promise<unknown>;
  /** The error to report when a part ends its watch, or undefined if the end was expected. */
  ended(part: StoreBackend): Error | undefined;
  /** Wraps a part's error for the reader. */
  reported(error: unknown): unknown;
  /** Called once, when the watch ends. */
  closed(watch: JoinedWatch): void;
}

type Change = Extract<WatchEvent, { readonly resource: unknown }>;

interface Source {
  readonly part: StoreBackend;
  readonly watch: Watch;
  readonly events: AsyncIterator<WatchEvent, undefined>;
  /** The next event of this part, not yet passed to the reader. */
  head: Change | undefined;
  /** Whether its first bookmark has arrived. */
  isCaughtUp: boolean;
}

/**
 * Emits the parts' initial states merged in list order, then one bookmark, then the changes of all
 * parts.
 */
export class JoinedWatch implements Watch {
  readonly #parts: WatchedParts;
  readonly #queue: EventQueue = new EventQueue();
  #sources: readonly Source[] = [];
  #cursors: Map<StoreBackend, Cursor>;

  /**
   * @param watches The result of `parts.open`.
   * @param since The cursors that were passed to `parts.open`.
   * @param reset If given, the watch starts with a reset that has this reason.
   */
  constructor(
    parts: WatchedParts,
    watches: ReadonlyMap<StoreBackend, Watch>,
    since: Cursors = new Map(),
    reset?: string,
  ) {
    this.#parts = parts;
    this.#cursors = new Map(since);
    if (reset !== undefined) this.#queue.push({ type: "reset", reason: reset });
    void this.#follow(watches);
  }

  [Symbol.asyncIterator](): AsyncIterator<WatchEvent, undefined> {
    return {
      next: () => this.#queue.next(),
      return: async () => {
        await this.close();
        return { done: true, value: undefined };
      },
    };
  }

  async close(): Promise<void> {
    this.#queue.clear();
    this.#end();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #end(error?: unknown): void {
    if (this.#queue.isEnded) return;
    this.#drop();
    this.#queue.end(error === undefined ? undefined : this.#parts.reported(error));
    this.#parts.closed(this);
  }

  #drop(): void {
    for (const { watch } of this.#sources) void watch.close();
    this.#sources = [];
  }

  async #follow(watches: ReadonlyMap<StoreBackend, Watch>): Promise<void> {
    const sources = [...watches].map(([part, watch]): Source => {
      const events = watch[Symbol.asyncIterator]();
      return { part, watch, events, head: undefined, isCaughtUp: false };
    });
    this.#sources = sources;
    if (this.#queue.isEnded) return this.#drop();
    if (!(await this.#catchUp(sources))) return;
    this.#queue.push({ type: "bookmark", cursor: this.#parts.joined(this.#cursors) });
    for (const source of sources) void this.#followLive(source);
  }

  /**
   * Merges the events that precede each part's first bookmark, at the reader's pace. Each part
   * emits them in list order, so the result is in list order too. Resolves to false if the watch
   * ended or restarted in the meantime.
   */
  async #catchUp(sources: readonly Source[]): Promise<boolean> {
    for (;;) {
      await this.#queue.demanded();
      for (const source of sources) {
        while (source.head === undefined && !source.isCaughtUp) {
          const event = await this.#next(source);
          if (event === undefined || !this.#sources.includes(source)) return false;
          if (event.type === "bookmark") source.isCaughtUp = true;
          else if (this.#parts.isPlaced(event.resource.ref, source.part)) source.head = event;
          if (event.type === "bookmark") this.#cursors.set(source.part, event.cursor);
        }
      }
      const first = firstOf(sources);
      if (first?.head === undefined) return true;
      this.#pass(first, first.head);
      first.head = undefined;
    }
  }

  async #followLive(source: Source): Promise<void> {
    for (;;) {
      const event = await this.#next(source);
      // Another part may have been reset since `#next` checked. An event from before the reset must
      // not follow it.
      if (event === undefined || !this.#sources.includes(source)) return;
      const { bufferLimit } = this.#parts;
      if (event.type !== "bookmark" && !this.#parts.isPlaced(event.resource.ref, source.part))
        this.#cursors.set(source.part, event.cursor);
      else if (event.type === "bookmark" || this.#queue.length < bufferLimit)
        this.#pass(source, event);
      else
        return this.#restart(
          `the reader fell behind: more than ${bufferLimit} events were waiting`,
        );
    }
  }

  /**
   * Returns a part's next event, or undefined if the watch ended or restarted. A reset of any part
   * restarts it.
   */
  async #next(
    source: Source,
  ): Promise<Exclude<WatchEvent, { readonly type: "reset" }> | undefined> {
    try {
      const step = await source.events.next();
      if (!this.#sources.includes(source)) return undefined;
      if (step.done === true) this.#end(this.#parts.ended(source.part));
      else if (step.value.type === "reset") this.#restart(step.value.reason);
      else return step.value;
    } catch (error) {
      if (this.#sources.includes(source)) this.#end(error);
    }
    return undefined;
  }

  #pass({ part }: Source, event: Exclude<WatchEvent, { readonly type: "reset" }>): void {
    this.#cursors.set(part, event.cursor);
    const cursor = this.#parts.joined(this.#cursors);
    if (event.type === "bookmark") this.#queue.push({ type: event.type, cursor });
    else this.#queue.push({ type: event.type, resource: withoutPosition(event.resource), cursor });
  }

  /** A reset makes the reader discard its whole state, so the watches of all parts are reopened. */
  #restart(reason: string): void {
    this.#drop();
    this.#cursors = new Map();
    this.#queue.clear();
    this.#queue.push({ type: "reset", reason });
    void this.#reopen().catch((error: unknown) => this.#end(error));
  }

  async #reopen(): Promise<void> {
    await this.#queue.demanded();
    await this.#parts.restored();
    if (!this.#queue.isEnded) await this.#follow(await this.#parts.open());
  }
}

/** Returns the source whose next event comes first in list order. */
function firstOf(sources: readonly Source[]): Source | undefined {
  let first: Source | undefined;
  for (const source of sources) {
    if (source.head === undefined) continue;
    if (
      first?.head === undefined ||
      compareReferences(source.head.resource.ref, first.head.resource.ref) < 0
    )
      first = source;
  }
  return first;
}
