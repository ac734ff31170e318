/** One watch: it replays the current state, then buffers changes for its consumer. */

import type { Cursor, Resource, ResourceFormat, Watch, WatchEvent } from "../../contract/index.ts";
import type { TimeSlices } from "../async/time-slices.ts";
import type { Entry } from "../cache/entry.ts";
import type { Position } from "../feed-event.ts";
import type { Change, Subscriber } from "./broadcaster.ts";
import { Fifo } from "./fifo.ts";
import type { KeepAlive } from "./keep-alive.ts";

/** What a watch needs from its backend. */
export interface WatchSource {
  /**
   * Returns the current entries in list order, as an immutable array. Throws synchronously, which
   * ends the watch, if one is corrupt. The promise never rejects.
   */
  view(): Promise<readonly Entry[]>;
  readonly slices: TimeSlices;
  /** The current cursor, and the cursor for replayed resources. */
  readonly cursor: Cursor;
  readonly replayCursor: Cursor;
  readonly position?: Position | undefined;
  /** Held for each pending call of `next`. */
  readonly keepAlive?: KeepAlive | undefined;
  render(entry: Entry, format: ResourceFormat): Resource;
  /** Called once when the watch ends, for any reason. */
  closed(stream: WatchStream): void;
}

/** The parameters of a watch. */
export interface WatchScope {
  readonly kind: string;
  readonly namespace: string | undefined;
  readonly format: ResourceFormat;
  readonly bufferLimit: number;
}

type Step = IteratorResult<WatchEvent, undefined>;

/** Resolves a pending call of `next`. Passing a rejected promise rejects it. */
type Waiter = (step: Step | Promise<Step>) => void;

const done: Step = Object.freeze({ done: true, value: undefined });

/** Events are rendered when they are read, so a stalled consumer costs only its buffer. */
export class WatchStream implements Watch, Subscriber {
  readonly #source: WatchSource;
  readonly #scope: WatchScope;
  /** Reading it from the source for each event would slow down a fan-out. */
  readonly #keepAlive: KeepAlive | undefined;
  /**
   * The remaining replay events, which come before live ones. They are generated lazily from an
   * immutable view.
   */
  #replay: Iterator<WatchEvent> | undefined;
  /** Set while the replay waits for its entries or for a time slice. Calls of `next` wait too. */
  #paused: Promise<Iterator<WatchEvent>> | undefined;
  readonly #live = new Fifo<Change>();
  /**
   * How far the writers have got ahead of the consumer. A replayed event counts as progress too, or
   * no consumer would get through a long replay of a busy store.
   */
  #behind = 0;
  #resetReason: string | undefined;
  #error: Error | undefined;
  #ended = false;
  readonly #waiters: Waiter[] = [];
  /** Shared by all calls of `next`, to avoid allocating a closure per event and watch. */
  readonly #wait = (resolve: Waiter): void => {
    this.#waiters.push(resolve);
    this.#keepAlive?.hold();
  };

  /** Starts with the missed changes, or with the whole state if `missed` is undefined. */
  constructor(source: WatchSource, scope: WatchScope, missed: readonly Change[] | undefined) {
    this.#source = source;
    this.#scope = scope;
    this.#keepAlive = source.keepAlive;
    if (missed === undefined) this.#replayState();
    else this.#replay = this.#replayChanges(missed, bookmarkOf(source));
  }

  change(change: Change): void {
    if (this.#ended || this.#resetReason !== undefined || !this.#concerns(change)) return;
    // A consumer that is waiting for the replay has not fallen behind.
    const isWaiting = this.#waiters.length > 0;
    if (!isWaiting && ++this.#behind > this.#scope.bufferLimit) {
      this.reset(
        `the reader fell behind: more than ${this.#scope.bufferLimit} events were waiting`,
      );
      return;
    }
    // Unless the replay is paused, a waiting consumer has already read all earlier events.
    const waiter = this.#paused === undefined ? this.#takeWaiter() : undefined;
    if (waiter === undefined) this.#live.push(change);
    else waiter({ done: false, value: this.#event(change) });
  }

  reset(reason: string): void {
    if (this.#ended) return;
    this.#resetReason = reason;
    this.#clearLive();
    this.#serve();
  }

  /**
   * Ends the iteration. Without an error it ends at once; an error is delivered after the buffered
   * events.
   */
  end(error?: Error): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#error = error;
    if (error === undefined) this.#dropWaiting();
    this.#serve();
    this.#source.closed(this);
  }

  async close(): Promise<void> {
    this.#error = undefined;
    this.#dropWaiting();
    this.end();
    // If the watch had already ended, calls of `next` may still be waiting for the dropped replay.
    this.#serve();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  [Symbol.asyncIterator](): AsyncIterator<WatchEvent, undefined> {
    return {
      next: () => this.#next(),
      return: async () => {
        await this.close();
        return { done: true, value: undefined };
      },
    };
  }

  #next(): Promise<Step> {
    if (this.#paused !== undefined) return new Promise<Step>(this.#wait);
    const event = this.#take();
    if (event !== undefined) return Promise.resolve({ done: false, value: event });
    return this.#ended ? this.#lastStep() : new Promise<Step>(this.#wait);
  }

  /** Resolves as many pending calls of `next` as possible. */
  #serve(): void {
    while (this.#waiters.length > 0 && this.#paused === undefined) {
      const event = this.#take();
      if (event === undefined && !this.#ended) return;
      const waiter = this.#takeWaiter() as Waiter;
      waiter(event === undefined ? this.#lastStep() : { done: false, value: event });
    }
  }

  #takeWaiter(): Waiter | undefined {
    const waiter = this.#waiters.shift();
    if (waiter !== undefined) this.#keepAlive?.release();
    return waiter;
  }

  /** A separate method, because a closure in `#take` would slow down every event. */
  #pause(replay: Iterator<WatchEvent>): void {
    this.#replayLater(this.#source.slices.pause().then(() => replay));
  }

  /** Continues with this replay when it is ready, unless it has been dropped by then. */
  #replayLater(replay: Promise<Iterator<WatchEvent>>): void {
    this.#replay = undefined;
    this.#paused = replay;
    void replay.then((ready) => {
      if (this.#paused !== replay) return;
      this.#paused = undefined;
      this.#replay = ready;
      this.#serve();
    });
  }

  /** Rejects once with the error, if there is one, and returns `done` after that. */
  #lastStep(): Promise<Step> {
    const error = this.#error;
    this.#error = undefined;
    return error === undefined ? Promise.resolve(done) : Promise.reject(error);
  }

  #take(): WatchEvent | undefined {
    if (this.#resetReason !== undefined) return this.#startOver(this.#resetReason);
    if (this.#behind > 0) this.#behind--;
    const replay = this.#replay;
    if (replay !== undefined) {
      const replayed = replay.next();
      if (replayed.done === true) this.#replay = undefined;
      else {
        if (this.#source.slices.isOver) this.#pause(replay);
        return replayed.value;
      }
    }
    const change = this.#live.shift();
    return change === undefined ? undefined : this.#event(change);
  }

  #startOver(reason: string): WatchEvent | undefined {
    this.#resetReason = undefined;
    try {
      this.#replayState();
    } catch (error) {
      this.#dropWaiting();
      this.#ended = true;
      this.#error = error as Error;
      this.#source.closed(this);
      return undefined;
    }
    return { type: "reset", reason };
  }

  /** Starts a replay of the current state. Later changes do not affect it. */
  #replayState(): void {
    const { replayCursor: cursor, position } = this.#source;
    const bookmark = bookmarkOf(this.#source);
    const view = this.#source.view();
    this.#replayLater(
      view.then((entries) => this.#replayView(entries, { cursor, position }, bookmark)),
    );
  }

  *#replayView(
    view: readonly Entry[],
    { cursor, position }: Pick<Change, "cursor" | "position">,
    bookmark: WatchEvent,
  ): Generator<WatchEvent> {
    for (const entry of view) yield this.#event({ type: "added", entry, cursor, position });
    yield bookmark;
  }

  *#replayChanges(missed: readonly Change[], bookmark: WatchEvent): Generator<WatchEvent> {
    for (const change of missed) if (this.#concerns(change)) yield this.#event(change);
    yield bookmark;
  }

  #event({ type, entry, cursor, position }: Change): WatchEvent {
    const resource = this.#source.render(entry, this.#scope.format);
    if (position === undefined) return { type, resource, cursor };
    return { type, resource, cursor, position: String(position) };
  }

  #concerns({ entry: { ref } }: Change): boolean {
    const { kind, namespace } = this.#scope;
    return ref.kind === kind && (namespace === undefined || ref.namespace === namespace);
  }

  #clearLive(): void {
    this.#live.clear();
    this.#behind = 0;
  }

  #dropWaiting(): void {
    this.#clearLive();
    this.#resetReason = undefined;
    this.#replay = undefined;
    this.#paused = undefined;
  }
}

function bookmarkOf({ cursor, position }: WatchSource): WatchEvent {
  return {
    type: "bookmark",
    cursor,
    ...(position === undefined ? {} : { position: String(position) }),
  };
}
