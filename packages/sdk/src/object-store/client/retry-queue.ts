/** Lets a call that keeps failing go on alone. */

import type { Clock } from "../../backend/async/clock.ts";
import { Timeout } from "../../backend/async/timeout.ts";

/** Stands for one call, together with the reads that check its guard. */
export type Ticket = symbol;

/** An attempt that takes longer may hang, which must not stop the calls that still work. */
const slowMs = 1_000;

/**
 * A handle's own calls compete for a rate limit or a slow link. New ones would take each free
 * request from a call that pauses, and each of their failures would void its guard's check. So the
 * calls in this queue run one at a time while they fail, and all others wait until it is empty.
 */
export class RetryQueue {
  readonly #clock: Clock;
  #tickets: Ticket[] = [];
  /** How many of the first calls may run. */
  #width = 1;
  /** Whether the first call has waited `slowMs` for an answer. */
  #isSlow = false;
  #change = Promise.withResolvers<void>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Adds a call, unless it is queued already. */
  join(ticket: Ticket): void {
    if (!this.#tickets.includes(ticket)) this.#tickets.push(ticket);
  }

  leave(ticket: Ticket): void {
    if (!this.#tickets.includes(ticket)) return;
    this.#tickets = this.#tickets.filter((other) => other !== ticket);
    this.#wake();
  }

  /** Lets one more call run. After an outage, each would otherwise add a whole round trip. */
  widen(): void {
    this.#width++;
  }

  narrow(): void {
    this.#width = 1;
  }

  /** Whether a call may make an attempt now, whether or not it is queued. */
  admits(ticket: Ticket): boolean {
    const place = this.#tickets.indexOf(ticket);
    return place === -1 ? this.#tickets.length === 0 || this.#isSlow : place < this.#width;
  }

  async untilAdmitted(ticket: Ticket): Promise<void> {
    while (!this.admits(ticket)) await this.#change.promise;
  }

  async untilEmpty(): Promise<void> {
    while (this.#tickets.length > 0) await this.#change.promise;
  }

  /** Returns the attempt. While the first call's is slow, calls that are not queued may pass. */
  track<T>(ticket: Ticket, attempt: Promise<T>): Promise<T> {
    if (this.#tickets[0] !== ticket) return attempt;
    const timeout = new Timeout(this.#clock, slowMs, () => {
      this.#isSlow = true;
      this.#wake();
    });
    timeout.begin();
    return attempt.finally(() => {
      timeout.end();
      this.#isSlow = false;
    });
  }

  #wake(): void {
    this.#change.resolve();
    this.#change = Promise.withResolvers();
  }
}
