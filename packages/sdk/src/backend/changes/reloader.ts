/** Loads the store again, within a time limit that follows its size. */

import { BackendError } from "../../contract/index.ts";
import type { Clock } from "../async/clock.ts";
import { Timeout } from "../async/timeout.ts";
import type { StoreContent } from "../cache/read-store.ts";
import type { Connection } from "./connection.ts";

/** A reload may take this many times as long as the last load, and at least `feedTimeoutMs`. */
const timeoutFactor = 10;

/** The dependencies of a Reloader. */
export interface ReloaderParts {
  readonly read: (signal: AbortSignal) => Promise<StoreContent>;
  readonly clock: Clock;
  /** The `feedTimeoutMs` option. */
  readonly timeoutMs: number;
}

export class Reloader {
  readonly #parts: ReloaderParts;
  #timeoutMs: number;

  /** @param loadMs How long the first load took. */
  constructor(parts: ReloaderParts, loadMs: number) {
    this.#parts = parts;
    this.#timeoutMs = this.#timeoutAfter(loadMs);
  }

  /** The time limit of the next load. */
  get timeoutMs(): number {
    return this.#timeoutMs;
  }

  /** Storing the contents took this long, so loading them will take about as long. */
  expect(writeMs: number): void {
    this.#timeoutMs = Math.max(this.#timeoutMs, this.#timeoutAfter(writeMs));
  }

  /** Aborts the connection if the load takes too long. */
  async load(connection: Connection): Promise<StoreContent> {
    const { read, clock } = this.#parts;
    const timeout = new Timeout(clock, this.#timeoutMs, () => {
      const reason = `driver.load did not finish within ${this.#timeoutMs} ms`;
      connection.abort(new BackendError("timeout", reason, { timeLimit: "feedTimeoutMs" }));
      // The store may have grown. With a fixed limit, every attempt would then time out.
      this.#timeoutMs *= 2;
    });
    const began = clock.now();
    timeout.begin();
    try {
      const content = await connection.step(read(connection.signal));
      this.#timeoutMs = this.#timeoutAfter(clock.now() - began);
      return content;
    } finally {
      timeout.end();
    }
  }

  #timeoutAfter(loadMs: number): number {
    return Math.max(this.#parts.timeoutMs, timeoutFactor * loadMs);
  }
}
