/** Limits how often something may happen, such as a line in a log. */

import type { Clock } from "../../backend/index.ts";

const windowMs = 60_000;

/** Allows a number of events in a minute. */
export class RateLimit {
  readonly #clock: Clock;
  readonly #perMinute: number;
  #windowStart = Number.NEGATIVE_INFINITY;
  #allowed = 0;
  #refused = 0;

  constructor(clock: Clock, perMinute: number) {
    this.#clock = clock;
    this.#perMinute = perMinute;
  }

  /**
   * Returns how many events were refused since the last one, or undefined if this one is refused.
   */
  take(): number | undefined {
    const now = this.#clock.now();
    if (now - this.#windowStart >= windowMs) {
      this.#windowStart = now;
      this.#allowed = 0;
    }
    if (this.#allowed === this.#perMinute) {
      this.#refused++;
      return undefined;
    }
    const refused = this.#refused;
    this.#allowed++;
    this.#refused = 0;
    return refused;
  }
}
