/** One watch over the watches of several parts. */

import {
  compareReferences,
  type Cursor,
  type ResourceRef,
  type StoreBackend,
  type Watch,
  type WatchEvent,
} from "@engenho/sdk";
import { EventQueue } from "./event-queue.ts";
import { withoutPosition } from "./positions.ts";

/** Up to where a reader knows each part. */
export type Cursors = ReadonlyMap<StoreBackend, Cursor>;

/** What a joined watch asks of the store that it belongs to. */
export interface WatchedParts {
  /** How many live events may wait for the reader. */
  readonly bufferLimit: number;
  /** Watches every part, from these cursors on or from the beginning. */
  open(since?: Cursors): Promise<ReadonlyMap<StoreBackend, Watch>>;
  /** Whether a resource lies in the part that has told of it. */
  isPlaced(ref: ResourceRef, part: StoreBackend): boolean;
  /** One cursor for all parts. */
  joined(cursors: Cursors): Cursor;
  /** Resolves when no restore is under way: it resets the parts one after another, and the reader once. */
  restored(): Promise<unknown>;
  /** The error for the reader when a part ends its watch; undefined if that is as it should be. */
  ended(part: StoreBackend): Error | undefined;
  /** An error of a part as the store reports it. */
  reported(error: unknown): unknown;
  /** Is called once. */
  closed(watch: JoinedWatch): void;
}

type Change = Extract<WatchEvent, { readonly resource: unknown }>;

interface Source {
  readonly part: StoreBackend;
  readonly watch: Watch;
  readonly events: AsyncIterator<WatchEvent, undefined>;
  /** What it has told and the reader has not been given yet. */
  head: Change | undefined;
  /** Whether its first bookmark has come. */
  isCaughtUp: boolean;
}

/** Gives the reader the parts' initial states as one, then what happens in each. */
export class JoinedWatch implements Watch {
  readonly #parts: WatchedParts;
  readonly #queue: EventQueue = new EventQueue();
  #sources: readonly Source[] = [];
  #cursors: Map<StoreBackend, Cursor>;

  /**
   * @param watches What `open` has given.
   * @param since The cursors that it was given.
   * @param reset Why the reader must begin anew, if it must.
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
   * Hands on what each part tells before its first bookmark, as the reader asks for it: the order of lists, since each part keeps
   * it. Resolves to false if the watch has ended or begun anew meanwhile.
   */
  async #catchUp(sources: readonly Source[]): Promise<boolean> {
    for (;;) {
      await this.#queue.asked();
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
      // Another part may have been reset since `#next` looked: what came before must not follow the reset.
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

  /** The next event of a part; undefined if the watch has ended or begun anew, which a reset of any part makes it do. */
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

  /** A reset is about everything that the reader knows, so that every part is watched anew. */
  #restart(reason: string): void {
    this.#drop();
    this.#cursors = new Map();
    this.#queue.clear();
    this.#queue.push({ type: "reset", reason });
    void this.#reopen().catch((error: unknown) => this.#end(error));
  }

  async #reopen(): Promise<void> {
    await this.#queue.asked();
    await this.#parts.restored();
    if (!this.#queue.isEnded) await this.#follow(await this.#parts.open());
  }
}

/** The source whose event comes first in a list. */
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
