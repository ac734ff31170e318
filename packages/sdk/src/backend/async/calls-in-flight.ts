/** Keeps track of calls whose callers may have stopped waiting. */

import type { Clock } from "./clock.ts";
import { settledWithin } from "./timeout.ts";

export class CallsInFlight {
  readonly #calls = new Set<Promise<unknown>>();

  /** Returns the call. */
  add<T>(call: Promise<T>): Promise<T> {
    const forget = (): void => void this.#calls.delete(call);
    this.#calls.add(call);
    call.then(forget, forget);
    return call;
  }

  /** Resolves when the current calls have settled, or after the delay. */
  settledWithin(clock: Clock, ms: number): Promise<void> {
    return settledWithin(clock, Promise.allSettled(this.#calls), ms);
  }
}
