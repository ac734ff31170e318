/** One connection to a driver's change stream. */

import { BackendError } from "../../contract/index.ts";
import type { Clock } from "../async/clock.ts";
import { pause } from "../async/sleep.ts";
import type { Driver } from "../driver.ts";
import type { FeedEvent, Position } from "../feed-event.ts";
import { EventOrder } from "./event-order.ts";
import { orReason } from "../async/unless-aborted.ts";
import { canIterate, wrongResult } from "../wrong-result.ts";

/**
 * The number of changes to apply before yielding to the event loop. They take about 5 ms, and
 * yielding about 1 ms.
 */
const changesPerTurn = 250;

/** The event that ends a stream that has lost changes. */
export type Gap = FeedEvent & { readonly type: "gap" };

/** Streams whose first poll has succeeded. Others may open without reaching the system. */
export const provenStreams: WeakSet<AsyncIterable<FeedEvent>> = new WeakSet();

/**
 * Lasts from one call of `changes` to the end of its iteration. After `abort`, nothing waits for
 * the driver any more.
 */
export class Connection {
  readonly #clock: Clock;
  readonly #controller = new AbortController();
  readonly #work: Promise<unknown>[] = [];
  #events: AsyncIterable<FeedEvent> | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Aborted when the connection is abandoned. */
  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  /** Whether opening it has shown that the stream works. */
  get isProven(): boolean {
    return this.#events !== undefined && provenStreams.has(this.#events);
  }

  /** Makes every pending step reject with this cause. */
  abort(cause: unknown): void {
    this.#controller.abort(cause);
  }

  /** Resolves when the driver has finished all work for this connection. Never rejects. */
  async freed(): Promise<void> {
    await Promise.allSettled(this.#work);
  }

  /** Waits for work by the driver, unless the connection is aborted first. */
  step<T>(work: Promise<T>): Promise<T> {
    this.#work.push(work);
    return orReason(work, this.signal);
  }

  /** Starts streaming the changes after this position. */
  open(driver: Required<Pick<Driver, "changes">>, from: Position): Promise<void> {
    return this.step(this.#open(driver, from));
  }

  /** Consumes the stream until it ends. A gap ends it. */
  follow(
    onChanges: (event: FeedEvent & { type: "changes" }) => void,
    onGap: (gap: Gap) => void,
  ): Promise<void> {
    return this.step(this.#follow(onChanges, onGap));
  }

  async #open(driver: Required<Pick<Driver, "changes">>, from: Position): Promise<void> {
    this.#events = await driver.changes(from, this.signal);
    // The connection was abandoned while it opened, so release the iterator.
    if (this.signal.aborted) await this.#events[Symbol.asyncIterator]().return?.();
  }

  async #follow(
    onChanges: (event: FeedEvent & { type: "changes" }) => void,
    onGap: (gap: Gap) => void,
  ): Promise<void> {
    const events = this.#events;
    if (events === undefined || !canIterate(events)) throw noStream(events);
    const order = new EventOrder();
    let applied = 0;
    for await (const event of events) {
      if (this.signal.aborted) return;
      order.check(event);
      if (event.type === "gap") return onGap(event);
      onChanges(event);
      applied += 1 + event.changes.length;
      if (applied < changesPerTurn) continue;
      applied = 0;
      await pause(this.#clock, 0);
    }
  }
}

/** A driver may return nothing when it cannot connect, which counts like a stream that ends. */
function noStream(found: unknown): BackendError {
  const error = wrongResult("driver.changes", "an async iterable of events", found);
  return found === undefined || found === null
    ? new BackendError("unavailable", error.reason)
    : error;
}

/** The delay before a reconnect, in milliseconds: 0 at first, then 20, 40 and so on up to 2,000. */
export function backOffMs(attempts: number): number {
  return attempts === 0 ? 0 : Math.min(10 * 2 ** attempts, 2_000);
}
