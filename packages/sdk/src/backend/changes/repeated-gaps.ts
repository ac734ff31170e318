/** Slows down a stream that reports a gap at the position that each reload returns. */

import type { Clock } from "../async/clock.ts";
import { pause } from "../async/sleep.ts";
import type { Position } from "../feed-event.ts";

/** One useless reload can be a coincidence. After this many, the next will be useless too. */
const leastRepeats = 2;

const firstPauseMs = 100;

/**
 * A system can discard its history past the last write of an idle store. If `load` returns the
 * position of that write, no reload closes the gap until the next write.
 */
export class RepeatedGaps {
  readonly #clock: Clock;
  readonly #longestMs: number;
  /** The position of the last gap. */
  #position: Position | undefined;
  /** How many reloads in a row have ended in a gap at that position. */
  #repeats = 0;
  /** When the reload after the last gap ended. Undefined until it has. */
  #reloadedAt: number | undefined;
  /** The highest position that the driver has returned since the first of these gaps. */
  #known: Position = 0n;
  /** Aborted by a new position, with which a reload is of use again. */
  #news = new AbortController();
  /** When the pause after the last gap is over. Undefined if none is due. */
  #pausesUntil: number | undefined;

  /** @param longestMs The longest pause. A stream that lasts this long after a reload works. */
  constructor(clock: Clock, longestMs: number) {
    this.#clock = clock;
    this.#longestMs = longestMs;
  }

  /** Whether the next reload has to `pause` first. */
  get isPausing(): boolean {
    return this.#pausesUntil !== undefined;
  }

  /** The number of useless reloads, if a stream that has reached this position is still in them. */
  countAt(position: Position): number | undefined {
    return this.#repeats >= leastRepeats && this.#continuesAt(position) ? this.#repeats : undefined;
  }

  /** The stream has reported a gap after this position. Each pause is twice as long as the last. */
  found(position: Position): void {
    if (!this.#continuesAt(position)) {
      this.#repeats = 0;
      this.#known = position;
    } else if (this.#reloadedAt !== undefined) this.#repeats++;
    this.#position = position;
    this.#reloadedAt = undefined;
    if (this.#repeats < leastRepeats) return;
    const ms = Math.min(firstPauseMs * 2 ** (this.#repeats - leastRepeats), this.#longestMs);
    this.#pausesUntil = this.#clock.now() + ms;
  }

  reloaded(): void {
    this.#reloadedAt = this.#clock.now();
  }

  /** The driver has returned this position from a write or `sync`. */
  expect(position: Position): void {
    if (this.#position === undefined || position <= this.#known) return;
    this.#known = position;
    if (this.#repeats > 0) this.#news.abort();
  }

  /** Waits for the rest of the pause, unless the store changes. Rejects on an abort. */
  async pause(signal: AbortSignal): Promise<void> {
    const ms = Math.max(0, (this.#pausesUntil ?? 0) - this.#clock.now());
    await pause(this.#clock, ms, AbortSignal.any([signal, this.#news.signal]));
    signal.throwIfAborted();
    this.endPause();
  }

  endPause(): void {
    this.#pausesUntil = undefined;
    this.#news = new AbortController();
  }

  #continuesAt(position: Position): boolean {
    if (position !== this.#position) return false;
    return this.#reloadedAt === undefined || this.#clock.now() - this.#reloadedAt < this.#longestMs;
  }
}

/** The line for `problems`. It has no count, because a server logs each new line. */
export function repeatedGapsProblem(position: string): string {
  return `the store is reloaded again and again, because \`changes\` reports a gap at position ${position}, which \`load\` has just returned: the driver's \`load\` must return a position at which its stream can start`;
}
