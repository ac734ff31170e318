/** Notices a page of a log that never arrives in time. */

import type { Position } from "../feed-event.ts";

/** The first timeout may be a dead connection, and lets the driver try a smaller page. */
const maxTimeouts = 2;

/**
 * Only the driver can make a page smaller. If it does not, a reload gets the handle past that page,
 * because the time limit of a load grows.
 */
export class SlowPages {
  #after: Position | undefined;
  #timeouts = 0;

  isHopeless(after: Position): boolean {
    return after === this.#after && this.#timeouts >= maxTimeouts;
  }

  /** Reads the page after a position. The SDK aborts the signal when it stops waiting. */
  async read<Page>(after: Position, signal: AbortSignal, read: () => Promise<Page>): Promise<Page> {
    if (after !== this.#after) this.#timeouts = 0;
    this.#after = after;
    const count = (): void => void this.#timeouts++;
    signal.addEventListener("abort", count);
    try {
      return await read();
    } finally {
      signal.removeEventListener("abort", count);
    }
  }
}
