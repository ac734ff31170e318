/** Connections that the SDK has aborted and the driver has not released yet. */

import type { Clock } from "../async/clock.ts";
import type { Connection } from "./connection.ts";

/** How long a driver may take to release a connection before it is reported, in milliseconds. */
const graceMs = 1_000;

export const ignoredAbort =
  "driver.changes did not end after its signal was aborted: check signal.aborted before each wait, and stop waiting on abort";

export class AbortedConnections {
  readonly #clock: Clock;
  /** The time of each abort, oldest first. */
  readonly #abortedAt = new Map<Promise<void>, number>();
  #hasGivenUp = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Whether the driver seems to ignore the signal of a connection. */
  get wasIgnored(): boolean {
    const [oldest] = this.#abortedAt.values();
    return this.#hasGivenUp || (oldest !== undefined && this.#clock.now() - oldest >= graceMs);
  }

  /** Stops waiting, at the end of a close. Returns whether a connection is still held. */
  giveUp(): boolean {
    this.#hasGivenUp = this.#abortedAt.size > 0;
    return this.#hasGivenUp;
  }

  add(connection: Connection): void {
    const freed = connection.freed().finally(() => this.#abortedAt.delete(freed));
    this.#abortedAt.set(freed, this.#clock.now());
  }

  /** Resolves when the driver has released all of them. */
  async freed(): Promise<void> {
    await Promise.all(this.#abortedAt.keys());
  }
}
