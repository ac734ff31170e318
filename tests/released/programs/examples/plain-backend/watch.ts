/** One watch: it replays the current state, then buffers changes for its consumer. */

import type { Cursor, Resource, Watch, WatchEvent } from "@engenho/sdk";
import type { Row } from "./rows.ts";

/** With `resume: false`, cursors are never used, so one constant is enough. */
export const cursor = "not-resumable" as Cursor;

export type ChangeType = "added" | "modified" | "deleted";

/** What a watch needs from its store. */
export interface WatchSource {
  readonly bufferLimit: number;
  readonly signal: AbortSignal | undefined;
  /** Returns the current resources in list order. */
  readonly present: () => readonly Resource[];
  /** Converts a row to the requested format, with a copy of its bytes. */
  readonly render: (row: Row) => Resource;
  readonly closed: () => void;
}

export class StoreWatch implements Watch {
  readonly #source: WatchSource;
  #replay: Iterator<WatchEvent>;
  #live: { type: ChangeType; row: Row }[] = [];
  /**
   * How far the writers have got ahead of the reader. A replayed event counts as progress too, or
   * no reader would get through a long replay of a busy store.
   */
  #behind = 0;
  #isClosed = false;
  #wake = (): void => {};
  /** Chains calls of `next`, so that they resolve in order. */
  #last: Promise<unknown> = Promise.resolve();
  readonly #abort = (): void => void this.close();

  constructor(source: WatchSource) {
    this.#source = source;
    this.#replay = replay(source.present());
    source.signal?.addEventListener("abort", this.#abort);
  }

  change(type: ChangeType, row: Row): void {
    this.#live.push({ type, row });
    this.#behind++;
    if (this.#behind > this.#source.bufferLimit) this.reset("the reader fell behind");
    this.#wake();
  }

  reset(reason: string): void {
    this.#live = [];
    this.#behind = 0;
    this.#replay = this.#restart(reason);
    this.#wake();
  }

  /** A generator runs lazily, so this replays the state at the time when the reset is read. */
  *#restart(reason: string): Generator<WatchEvent> {
    this.#live = [];
    this.#behind = 0;
    const state = this.#source.present();
    yield { type: "reset", reason };
    yield* replay(state);
  }

  /** Not an async generator, whose `return` would wait for a pending `next`. */
  [Symbol.asyncIterator](): AsyncIterator<WatchEvent, undefined> {
    return {
      next: () => {
        const step = this.#last.then(() => this.#step());
        this.#last = step.catch(() => this.close());
        return step;
      },
      return: async () => {
        await this.close();
        return { done: true, value: undefined };
      },
    };
  }

  async #step(): Promise<IteratorResult<WatchEvent, undefined>> {
    while (!this.#isClosed) {
      const event = this.#next();
      if (event !== undefined) return { done: false, value: event };
      await new Promise<void>((resolve) => (this.#wake = resolve));
    }
    return { done: true, value: undefined };
  }

  #next(): WatchEvent | undefined {
    if (this.#behind > 0) this.#behind--;
    const replayed = this.#replay.next();
    if (replayed.done !== true) return replayed.value;
    const change = this.#live.shift();
    if (change === undefined) return undefined;
    return { type: change.type, resource: this.#source.render(change.row), cursor };
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#live = [];
    this.#source.signal?.removeEventListener("abort", this.#abort);
    this.#source.closed();
    this.#wake();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

function* replay(state: readonly Resource[]): Generator<WatchEvent> {
  for (const resource of state) yield { type: "added", resource, cursor };
  yield { type: "bookmark", cursor };
}
