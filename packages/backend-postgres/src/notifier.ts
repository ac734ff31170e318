/** Tells other handles that the store has changed, so that they need not wait for a poll. */

import { channel, type Connection } from "./client/connection.ts";

/** The commits within this time after a notification share the next one. */
const pauseMs = 25;
const pauseAfterFailureMs = 5_000;
/** A notification is only a hint, so nothing waits long for it. */
const maxWaitMs = 200;

/**
 * A transaction that notifies holds a lock for the whole server until its commit returns. So this
 * is a transaction of its own, which waits neither for the disk nor for a standby.
 */
export class Notifier {
  readonly #connection: Connection;
  readonly #payload: string;
  /** Set while a notification is sent, and during the pause after it. */
  #sending: Promise<void> | undefined;
  #timer: NodeJS.Timeout | undefined;
  #isDue = false;
  #isClosed = false;

  constructor(connection: Connection, payload: string) {
    this.#connection = connection;
    this.#payload = payload;
  }

  notify(): void {
    this.#isDue = true;
    this.#sending ??= this.#send();
  }

  /** Announces the last commit, which is the only one of most commands. */
  async close(): Promise<void> {
    this.#isClosed = true;
    clearTimeout(this.#timer);
    const timeout = Promise.withResolvers<void>();
    const timer = setTimeout(timeout.resolve, maxWaitMs);
    await Promise.race([this.#isDue ? this.#send() : this.#sending, timeout.promise]);
    clearTimeout(timer);
  }

  async #send(): Promise<void> {
    this.#isDue = false;
    const text = `SELECT set_config('lock_timeout', '${maxWaitMs}', true), pg_notify('${channel}', $1)`;
    const ms = await this.#connection.query(text, [this.#payload]).then(
      () => pauseMs,
      () => pauseAfterFailureMs,
    );
    if (this.#isClosed) return;
    this.#timer = setTimeout(() => {
      this.#sending = this.#isDue ? this.#send() : undefined;
    }, ms);
  }
}
