/** Keeps a busy or nearby writer from starving the others. */

import type { Clock } from "../../backend/index.ts";
import { waitingKey, type WaitingKey } from "../layout/keys.ts";
import type { Replica } from "../replica/replica.ts";
import type { Requests } from "../client/requests.ts";

/** The limits of how long others wait for one writer, in milliseconds. It may have crashed. */
const shortestWaitMs = 500;
const longestWaitMs = 30_000;

/** A writer asks for this many times as long as its last attempt took. */
const waitFactor = 8;

/**
 * The writer of a commit knows the next free number before anyone else, so under load it would win
 * every race. A writer that keeps losing therefore creates a `waiting` object, and the others let
 * it go first. This affects only who commits next, never what the log contains.
 */
export class Turns {
  readonly #requests: Requests;
  readonly #replica: Replica;
  readonly #clock: Clock;
  /** This handle's request. */
  #mine: string | undefined;
  /** Requests that are over, but may still be listed. */
  #ended = new Set<string>();

  constructor(requests: Requests, replica: Replica, clock: Clock) {
    this.#requests = requests;
    this.#replica = replica;
    this.#clock = clock;
  }

  /** Resolves when no other writer is ahead of this one. */
  async wait(): Promise<void> {
    for (let ahead = this.#ahead(); ahead !== undefined; ahead = this.#ahead()) {
      const deadline = this.#clock.now() + Math.min(ahead.waitMs, longestWaitMs);
      for (let ms = 2; this.#ahead()?.key === ahead.key; ms = Math.min(2 * ms, 100)) {
        if (this.#clock.now() >= deadline) {
          await this.#end(ahead.key);
        } else {
          await this.#requests.pause(ms);
          await this.#replica.catchUp();
        }
      }
    }
  }

  /** Asks the others to wait for the commit with this id, unless they are already doing so. */
  async request(id: string, attemptMs: number): Promise<void> {
    if (this.#replica.waiting.some(({ key }) => key === this.#mine)) return;
    const waitMs = Math.min(
      Math.max(Math.ceil(waitFactor * attemptMs), shortestWaitMs),
      longestWaitMs,
    );
    this.#mine = waitingKey(this.#replica.state.position, id, waitMs);
    await this.#requests.create(this.#mine, new TextEncoder().encode("\n"));
  }

  /** Withdraws this handle's request. Never rejects. */
  async release(): Promise<void> {
    const mine = this.#mine;
    this.#mine = undefined;
    if (mine !== undefined) await this.#end(mine);
  }

  #ahead(): WaitingKey | undefined {
    const { waiting, state } = this.#replica;
    return waiting.find(
      ({ key, id }) =>
        (this.#mine === undefined || key < this.#mine) &&
        !this.#ended.has(key) &&
        !state.hasCommitted(id),
    );
  }

  async #end(key: string): Promise<void> {
    const listed = this.#replica.waiting.map((one) => one.key);
    this.#ended = new Set([key, ...listed.filter((one) => this.#ended.has(one))]);
    // If this fails, the next writer that has waited for it tries again.
    await this.#requests.remove([key]).catch(() => {});
  }
}
