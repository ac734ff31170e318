/** Buffers the events of a watch until its reader takes them. */

import type { WatchEvent } from "@engenho/sdk";

type Step = IteratorResult<WatchEvent, undefined>;

/** Delivers the events in order, then an error if there is one, and then ends. */
export class EventQueue {
  readonly #events: WatchEvent[] = [];
  readonly #readers: PromiseWithResolvers<Step>[] = [];
  #demand: PromiseWithResolvers<void> = Promise.withResolvers();
  #bookmarks = 0;
  #isEnded = false;
  #error: unknown;

  /**
   * The number of buffered events. Bookmarks do not count, so they never make a reader fall behind.
   */
  get length(): number {
    return this.#events.length - this.#bookmarks;
  }

  get isEnded(): boolean {
    return this.#isEnded;
  }

  push(event: WatchEvent): void {
    if (this.#isEnded) return;
    const reader = this.#readers.shift();
    if (reader !== undefined) return reader.resolve({ done: false, value: event });
    // A bookmark supersedes one directly before it.
    if (event.type === "bookmark" && this.#events.at(-1)?.type === "bookmark") this.#events.pop();
    else if (event.type === "bookmark") this.#bookmarks += 1;
    this.#events.push(event);
  }

  /** Drops the buffered events and any pending error. */
  clear(): void {
    this.#events.length = 0;
    this.#bookmarks = 0;
    this.#error = undefined;
  }

  /** Ends the queue after the buffered events. An error is delivered once, before the end. */
  end(error?: unknown): void {
    if (this.#isEnded) return;
    this.#isEnded = true;
    this.#error = error;
    for (const reader of this.#readers.splice(0)) reader.resolve(this.#last());
    this.#demand.resolve();
  }

  /**
   * Resolves when the reader has emptied the queue and is waiting for more, or when the queue ends.
   */
  async demanded(): Promise<void> {
    while (this.#readers.length === 0 && !this.#isEnded) {
      this.#demand = Promise.withResolvers();
      await this.#demand.promise;
    }
  }

  next(): Promise<Step> {
    const event = this.#events.shift();
    if (event?.type === "bookmark") this.#bookmarks -= 1;
    if (event !== undefined) return Promise.resolve({ done: false, value: event });
    if (this.#isEnded) return this.#last();
    const reader = Promise.withResolvers<Step>();
    this.#readers.push(reader);
    this.#demand.resolve();
    return reader.promise;
  }

  #last(): Promise<Step> {
    const error = this.#error;
    this.#error = undefined;
    if (error !== undefined) return Promise.reject(error);
    return Promise.resolve({ done: true, value: undefined });
  }
}
