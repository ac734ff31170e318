/** Lets writes run concurrently, and publishes them in the order of their revisions. */

import type { Clock } from "@engenho/sdk";
import type { KeyValue } from "../protocol/messages.ts";

/** A write's place in the queue. */
export interface Turn {
  readonly change: KeyValue;
  /** How long finished writes wait for this one. */
  readonly maxWaitMs: number;
  readonly onOvertaken: () => void;
  state: "writing" | "stored" | "dropped";
  onPublished: (() => void) | undefined;
}

/**
 * A write that fails leaves a gap in the revisions, which is harmless. A write that keeps finished
 * ones waiting loses its turn, so that one slow part of a mix does not stop the others.
 */
export class Publisher {
  readonly #clock: Clock;
  readonly #publish: (change: KeyValue) => void;
  readonly #turns: Turn[] = [];
  /** The number of stored writes that wait for an earlier one. */
  #waiting = 0;
  #timer: unknown;

  constructor(clock: Clock, publish: (change: KeyValue) => void) {
    this.#clock = clock;
    this.#publish = publish;
  }

  /** Queues a write. Its revision must be greater than all earlier ones. */
  begin(change: KeyValue, maxWaitMs: number, onOvertaken: () => void): Turn {
    const turn: Turn = {
      change,
      maxWaitMs,
      onOvertaken,
      state: "writing",
      onPublished: undefined,
    };
    this.#turns.push(turn);
    return turn;
  }

  /**
   * Reports that a write is stored. Resolves to true once it is published, or to false if it was
   * overtaken.
   */
  finish(turn: Turn): Promise<boolean> {
    return new Promise((resolve) => {
      if (turn.state === "dropped") {
        resolve(false);
        return;
      }
      turn.state = "stored";
      turn.onPublished = () => resolve(true);
      this.#waiting++;
      this.#advance();
    });
  }

  /** Reports that a write has failed. */
  drop(turn: Turn): void {
    turn.state = "dropped";
    this.#advance();
  }

  #advance(): void {
    const turns = this.#turns;
    let first = turns[0];
    for (; first !== undefined && first.state !== "writing"; first = turns[0]) {
      turns.shift();
      this.#stopTimer();
      if (first.state === "dropped") continue;
      this.#waiting--;
      this.#publish(first.change);
      first.onPublished?.();
    }
    if (first === undefined || this.#waiting === 0) return;
    const { maxWaitMs } = first;
    this.#timer ??= this.#clock.setTimeout(() => this.#overtake(maxWaitMs), maxWaitMs);
  }

  #overtake(waitedMs: number): void {
    this.#timer = undefined;
    const lastStored = this.#turns.findLastIndex(({ state }) => state === "stored");
    for (const turn of this.#turns.slice(0, lastStored)) {
      if (turn.state !== "writing" || turn.maxWaitMs > waitedMs) continue;
      turn.state = "dropped";
      turn.onOvertaken();
    }
    this.#advance();
  }

  #stopTimer(): void {
    if (this.#timer === undefined) return;
    this.#clock.clearTimeout(this.#timer);
    this.#timer = undefined;
  }
}
