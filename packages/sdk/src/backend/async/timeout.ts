/** Timeouts on a replaceable clock. */

import type { Clock } from "./clock.ts";

/** The longest delay that setTimeout supports, in milliseconds. */
export const longestTimerMs: number = 2 ** 31 - 1;

/** A restartable one-shot timer. A delay longer than setTimeout supports means no timeout. */
export class Timeout {
  readonly #clock: Clock;
  readonly #ms: number;
  readonly #onExpired: () => void;
  #timer: object | number | undefined;

  constructor(clock: Clock, ms: number, onExpired: () => void) {
    this.#clock = clock;
    this.#ms = ms;
    this.#onExpired = onExpired;
  }

  get isRunning(): boolean {
    return this.#timer !== undefined;
  }

  /** Starts the timer, unless it is already running. */
  begin(): void {
    if (this.#timer !== undefined || this.#ms > longestTimerMs) return;
    this.#timer = this.#clock.setTimeout(() => {
      this.#timer = undefined;
      this.#onExpired();
    }, this.#ms);
  }

  end(): void {
    this.#clock.clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  restart(): void {
    this.end();
    this.begin();
  }
}

/** Resolves when the promise settles or the delay passes, whichever is first. */
export function settledWithin(clock: Clock, promise: Promise<unknown>, ms: number): Promise<void> {
  return new Promise((resolve) => {
    const timeout = new Timeout(clock, ms, resolve);
    timeout.begin();
    const end = (): void => {
      timeout.end();
      resolve();
    };
    promise.then(end, end);
  });
}
