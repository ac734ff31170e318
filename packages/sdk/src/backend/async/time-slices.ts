/** Splits long work into slices, so that it does not block the event loop. */

import type { Steps } from "../../codec/steps.ts";
import type { Clock } from "./clock.ts";
import { nextTurn } from "./next-turn.ts";

/**
 * The length of a slice in milliseconds. Yielding is cheap, but collecting a slice's garbage can
 * take longer than the slice.
 */
const sliceMs = 5;

/**
 * Check `isOver` after each step of long work, and `pause` when it is true. All work on one clock
 * shares one slice per turn of the event loop, so a hundred concurrent lists block it no longer
 * than one.
 */
export class TimeSlices {
  static readonly #byClock = new WeakMap<Clock, TimeSlices>();
  readonly #clock: Clock;
  /** When the current slice ends. Undefined if no long work has run in this turn. */
  #end: number | undefined;
  /** Paused tasks. Each resumes in its own slice, in order. */
  readonly #waiting: (() => void)[] = [];

  /** Returns the instance shared by all work on this clock. */
  static of(clock: Clock): TimeSlices {
    return TimeSlices.#byClock.getOrInsertComputed(clock, () => new TimeSlices(clock));
  }

  private constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Whether it is time to pause. */
  get isOver(): boolean {
    const now = this.#clock.now();
    return now >= (this.#end ?? this.#begin(now));
  }

  /** Yields to the event loop, and resolves at the start of a new slice. */
  pause(): Promise<void> {
    if (this.#end === undefined) this.#begin(this.#clock.now());
    return new Promise((resolve) => this.#waiting.push(resolve));
  }

  /** Runs all steps, pausing whenever the slice is used up. */
  async run<T>(steps: Steps<T>): Promise<T> {
    for (;;) {
      const { done, value } = steps.next();
      if (done === true) return value;
      if (this.isOver) await this.pause();
    }
  }

  #begin(now: number): number {
    this.#end = now + sliceMs;
    void nextTurn().then(() => this.#next());
    return this.#end;
  }

  #next(): void {
    this.#end = undefined;
    const resume = this.#waiting.shift();
    if (resume === undefined) return;
    this.#begin(this.#clock.now());
    resume();
  }
}
