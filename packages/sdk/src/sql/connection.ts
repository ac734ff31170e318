/** A connection that opens on demand, serves one caller at a time, and is replaced if it fails. */

import { BackendError } from "../contract/index.ts";
import type { Settings } from "./address.ts";
import { means, unavailable } from "./errors.ts";
import { LoginPauses } from "./login-pauses.ts";
import { Session } from "./session.ts";
import type { SqlSystem } from "./sql-system.ts";
import { readTlsOptions } from "./tls-options.ts";

/** MySQL can end an idle transaction only by ending every idle session, so log out before that. */
const idleMs = 7_000;

/** Enough to lose the race for each table of a new database. */
const maxAttempts = 8;

/** It may run again, so it must change a store only in a transaction. */
type Work<Result> = (session: Session) => Promise<Result>;

export class Connection {
  readonly #system: SqlSystem;
  readonly #settings: Settings;
  readonly #closing = new AbortController();
  readonly #pauses = new LoginPauses();
  #session: Session | undefined;
  #last: Promise<unknown> = Promise.resolve();
  #idleTimer: NodeJS.Timeout | undefined;

  constructor(system: SqlSystem, settings: Settings) {
    this.#system = system;
    this.#settings = settings;
  }

  run<Result>(work: Work<Result>, signal?: AbortSignal): Promise<Result> {
    const result = this.#last.then(() => this.#takeTurn(work, signal));
    this.#last = result.then(ignore, ignore);
    return result;
  }

  /** Only a failed `COMMIT` has the outcome `unknown`. It is never sent again. */
  transaction<Result>(work: Work<Result>): Promise<Result> {
    return this.run(async (session) => {
      await session.begin();
      const start = performance.now();
      const result = await work(session);
      await session.flush();
      // A long transaction has much to flush.
      const extraMs = Math.floor(performance.now() - start);
      await session.execute("COMMIT", [], extraMs).catch((cause: BackendError) => {
        throw new BackendError("unavailable", cause.reason, { cause, outcome: "unknown" });
      });
      return result;
    });
  }

  async close(): Promise<void> {
    this.#closing.abort(new BackendError("closed", "the store is closed"));
    this.#session?.end(this.#closing.signal.reason);
    await this.#last;
    clearTimeout(this.#idleTimer);
  }

  async #takeTurn<Result>(work: Work<Result>, signal: AbortSignal | undefined): Promise<Result> {
    const abort = (): void => this.#session?.end(cancelled());
    clearTimeout(this.#idleTimer);
    signal?.addEventListener("abort", abort);
    try {
      return await this.#attempt(work, signal);
    } finally {
      signal?.removeEventListener("abort", abort);
      if (this.#session?.hasEnded === false)
        this.#idleTimer = setTimeout(() => this.#session?.end(), idleMs).unref();
    }
  }

  async #attempt<Result>(work: Work<Result>, signal: AbortSignal | undefined): Promise<Result> {
    for (let attempt = 1; ; attempt++) {
      this.#checkWanted(signal);
      const reused = this.#session?.hasEnded === false ? this.#session : undefined;
      const session = reused ?? (await this.#logIn(signal));
      const { replies } = session;
      try {
        return await work(session);
      } catch (error) {
        // This rolls back, and the next login may reach a new primary.
        session.end();
        const brokeWhileIdle = reused?.replies === replies && means(error, "other");
        if (attempt === maxAttempts || !(brokeWhileIdle || means(error, "conflict"))) throw error;
      }
    }
  }

  async #logIn(signal: AbortSignal | undefined): Promise<Session> {
    const tls = await readTlsOptions(this.#settings);
    await this.#pauses.wait(tls, this.#closing.signal);
    this.#checkWanted(signal);
    const session = new Session(this.#system, this.#settings);
    this.#session = session;
    try {
      await session.logIn(tls);
    } catch (error) {
      session.end();
      this.#pauses.failed(error, tls);
      throw error;
    }
    this.#pauses.succeeded();
    return session;
  }

  #checkWanted(signal: AbortSignal | undefined): void {
    this.#closing.signal.throwIfAborted();
    if (signal?.aborted === true) throw cancelled();
  }
}

function cancelled(): BackendError {
  return unavailable("the read was cancelled before the server answered: try again");
}

function ignore(): void {}
