/** A queue of change events for the SDK to consume, with increasing positions. */

import type { FeedEvent, Position, StoreChange } from "@engenho/sdk";

/** An event queue that supports one reader at a time. */
export class EventQueue {
  #events: FeedEvent[] = [];
  #position: Position = 0n;
  #arrived = Promise.withResolvers<void>();

  /** Emits changes as one event and returns its position. */
  emit(changes: readonly StoreChange[]): Position {
    this.#position++;
    this.#push({ type: "changes", position: this.#position, changes });
    return this.#position;
  }

  /** Emits a gap, which makes the SDK reload the store. */
  emitGap(reason: string): void {
    this.#push({ type: "gap", reason });
  }

  /** Drops all queued events and returns the position for a full reload. */
  startOver(): Position {
    this.#events = [];
    return ++this.#position;
  }

  /** Yields the events after a position as they arrive, until a gap or an abort. */
  async *after(from: Position, signal: AbortSignal): AsyncGenerator<FeedEvent> {
    // Do not race against an abort promise: that would leak a reaction for every event until the
    // abort.
    const wake = (): void => this.#wake();
    signal.addEventListener("abort", wake);
    try {
      while (!signal.aborted) {
        const event = this.#events.shift();
        if (event === undefined) await this.#arrived.promise;
        else if (event.type === "gap" || event.position > from) yield event;
        if (event?.type === "gap") return;
      }
    } finally {
      signal.removeEventListener("abort", wake);
    }
  }

  #push(event: FeedEvent): void {
    this.#events.push(event);
    this.#wake();
  }

  #wake(): void {
    this.#arrived.resolve();
    this.#arrived = Promise.withResolvers();
  }
}
