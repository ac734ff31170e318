/** Turns a request that never blocks into a change stream. */

import type { Clock } from "../async/clock.ts";
import { Timeout } from "../async/timeout.ts";
import { orReason } from "../async/unless-aborted.ts";
import { provenStreams } from "../changes/connection.ts";
import type { FeedEvent, Position } from "../feed-event.ts";

/** The result of one poll. */
export interface Page {
  /** The events after the requested position, in order. A gap ends the stream. */
  readonly events: readonly FeedEvent[];
  /** Whether to poll again at once. */
  readonly more: boolean;
}

/** One poll. */
export interface Poll {
  readonly after: Position;
  /** Whether {@link Poller.wake} caused it, and not the timer. */
  readonly isWoken: boolean;
  readonly signal: AbortSignal;
}

/** Another client's change is seldom its last, so the next poll comes this many times sooner. */
const speedUp = 16;

export class Poller {
  readonly #read: (poll: Poll) => Promise<Page>;
  readonly #pollMs: number;
  readonly #clock: Clock;
  readonly #sleepers = new Set<() => void>();
  /** Counted, so that a wake-up during a request is not lost. */
  #wakeUps = 0;

  constructor(read: (poll: Poll) => Promise<Page>, pollMs: number, clock: Clock) {
    this.#read = read;
    this.#pollMs = pollMs;
    this.#clock = clock;
  }

  /** Polls at once. Call it whenever a new position becomes known. */
  wake(): void {
    this.#wakeUps++;
    for (const wake of this.#sleepers) wake();
  }

  /**
   * Like `follow`, but resolves only after the first poll. The SDK then knows at once whether an
   * outage is over.
   */
  async connect(from: Position, signal: AbortSignal): Promise<AsyncIterable<FeedEvent>> {
    const wakeUps = this.#wakeUps;
    const page = await this.#poll({ after: from, isWoken: false, signal });
    const events = this.#events(from, page, wakeUps, signal);
    // A page with events is judged by them.
    if (page.events.length === 0) provenStreams.add(events);
    return events;
  }

  /** Yields the events after a position, until a gap or until the signal is aborted. */
  follow(from: Position, signal: AbortSignal): AsyncIterable<FeedEvent> {
    return this.#events(from, { events: [], more: true }, this.#wakeUps, signal);
  }

  /** @param wakeUps The count before the request for the first page. */
  async *#events(
    from: Position,
    first: Page,
    wakeUps: number,
    signal: AbortSignal,
  ): AsyncGenerator<FeedEvent> {
    let after = from;
    let delayMs = this.#pollMs;
    for (let page = first; !signal.aborted;) {
      for (const event of page.events) {
        yield event;
        if (event.type === "gap") return;
        after = event.position;
      }
      if (!page.more && wakeUps === this.#wakeUps) await this.#sleep(delayMs, signal);
      const isWoken = wakeUps !== this.#wakeUps;
      wakeUps = this.#wakeUps;
      page = await this.#poll({ after, isWoken, signal });
      if (isWoken) continue;
      delayMs =
        page.events.length > 0 ? this.#pollMs / speedUp : Math.min(2 * delayMs, this.#pollMs);
    }
  }

  /** Returns an empty page on abort, whether or not the request reacts to the signal. */
  async #poll(poll: Poll): Promise<Page> {
    try {
      poll.signal.throwIfAborted();
      return await orReason(this.#read(poll), poll.signal);
    } catch (error) {
      if (poll.signal.aborted) return { events: [], more: false };
      throw error;
    }
  }

  #sleep(ms: number, signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const wake = (): void => {
        timeout.end();
        this.#sleepers.delete(wake);
        signal.removeEventListener("abort", wake);
        resolve();
      };
      const timeout = new Timeout(this.#clock, ms, wake);
      timeout.begin();
      this.#sleepers.add(wake);
      signal.addEventListener("abort", wake);
      if (signal.aborted) wake();
    });
  }
}
