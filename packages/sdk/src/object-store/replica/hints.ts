/** Follows the author's `watch`, and looks for commits when it yields. */

import { canIterate, wrongResult } from "../../backend/wrong-result.ts";
import { BackendError } from "../../contract/index.ts";
import { describeFailure } from "../client/client-errors.ts";
import type { ServerObjects } from "../object-server.ts";
import type { Replica } from "./replica.ts";
import type { Requests } from "../client/requests.ts";

export type Watch = NonNullable<ServerObjects["watch"]>;

/** The pause before a stream is opened again doubles, until a stream outlasts the longest pause. */
const firstReopenMs = 250;
const longestReopenMs = 10_000;

/** The pause after a look that finds nothing doubles too, up to the default time between polls. */
const firstRestMs = 5;
const longestRestMs = 1_000;

/** A stream that never waits would otherwise keep the event loop from running. */
const hintsPerBurst = 500;
const burstPauseMs = 50;

export class Hints {
  /** Why the stream could not be kept open, while that lasts. */
  warning: string | undefined;
  readonly #requests: Requests;
  readonly #replica: Replica;
  readonly #closing = new AbortController();
  #isDue = false;
  #isLooking = false;
  #restMs = 0;
  #restedAt = 0;
  /** The replica's position after the last look. */
  #position = 0;

  constructor(requests: Requests, replica: Replica) {
    this.#requests = requests;
    this.#replica = replica;
  }

  /** Keeps a stream open until `close`. It never rejects. */
  async follow(watch: Watch): Promise<void> {
    let pauseMs = firstReopenMs;
    while (!this.#closing.signal.aborted) {
      const openedAt = this.#requests.now();
      const reason = await this.#read(watch).then(
        () => "the stream ended",
        (error: unknown) => describeFailure(error),
      );
      this.#requests.endEpoch();
      if (this.#requests.now() - openedAt > longestReopenMs) pauseMs = firstReopenMs;
      if (pauseMs > firstReopenMs)
        this.warning = `the object store's watch keeps failing, so other clients' writes arrive late: ${reason}`;
      await this.#requests.pause(pauseMs);
      pauseMs = Math.min(2 * pauseMs, longestReopenMs);
    }
  }

  close(): void {
    this.#closing.abort(new BackendError("closed", "the backend is closed"));
  }

  async #read(watch: Watch): Promise<void> {
    const ended = new AbortController();
    const signal = AbortSignal.any([this.#closing.signal, ended.signal]);
    try {
      // One look finds what was written while no stream was open, or replaces a dead connection.
      const hints = await Promise.resolve(signal)
        .then(watch)
        .finally(() => this.#hint());
      if (!canIterate(hints)) throw wrongResult("watch", "an async iterable", hints);
      this.warning = undefined;
      let count = 0;
      for await (const _ of hints) {
        if (signal.aborted) return;
        this.#hint();
        if (++count % hintsPerBurst === 0) await this.#requests.pause(burstPauseMs);
      }
    } finally {
      ended.abort();
    }
  }

  #hint(): void {
    this.#isDue = true;
    if (!this.#isLooking) void this.#look();
  }

  /** Hints that arrive during a look share the next one. */
  async #look(): Promise<void> {
    this.#isLooking = true;
    if (this.#requests.now() - this.#restedAt > longestRestMs) this.#restMs = 0;
    while (this.#isDue && !this.#closing.signal.aborted) {
      this.#isDue = false;
      // Polls and calls report a failure. The hint stays due, because the next poll may be far off.
      await this.#replica.refresh().catch(() => (this.#isDue = true));
      const { position } = this.#replica.state;
      const longerMs = Math.min(2 * this.#restMs || firstRestMs, longestRestMs);
      this.#restMs = position === this.#position ? longerMs : 0;
      this.#position = position;
      if (this.#restMs > 0) await this.#requests.pause(this.#restMs);
    }
    this.#restedAt = this.#requests.now();
    this.#isLooking = false;
  }
}
