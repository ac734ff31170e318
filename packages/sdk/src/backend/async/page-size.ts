/** Sizes the pages of a long read, so that each arrives in time on any link. */

import { type Clock, systemClock } from "./clock.ts";

/** The link's speed is not known yet. At 100 kB/s, this takes 1.3 s even in hexadecimal. */
const firstBytes = 64 * 1024;

/** Half of the 5 s for which a change stream may be silent by default. */
const pageMs = 2_500;

/** A link may let a short burst through faster than it carries a long one. */
const maxGrowth = 4;

/** A page of a log can take three replies. At this latency, the stream's 5 s hardly allow that. */
const busyMs = 1_000;

/**
 * For this long after a page has timed out, a high latency may belong to a slow link, so pages
 * start small. If the server was only busy, catching up can then take up to three times as long.
 */
const cautionMs = 300_000;

/**
 * Pages start small, and grow as far as they would arrive in 2.5 s at the pace of the last one.
 * After a failure they start again with a single item, because the size may have been its cause.
 * A busy server gets full pages at once, because each further page would cost seconds.
 */
export class PageSize {
  readonly #maxBytes: number;
  readonly #clock: Pick<Clock, "now">;
  #bytes: number;
  #latencyMs = 0;
  #pagesInFlight = 0;
  #timedOutAt = -Infinity;

  constructor(maxBytes: number, clock: Pick<Clock, "now"> = systemClock) {
    this.#maxBytes = maxBytes;
    this.#clock = clock;
    this.#bytes = Math.min(firstBytes, maxBytes);
  }

  /** The size of the next page, at least 1. A larger item travels alone. */
  get bytes(): number {
    return this.#bytes;
  }

  /**
   * Reads a tiny reply, to learn how much of a page's time is not due to its size. Otherwise a busy
   * server would look like a slow link, and get many small requests where it needs few large ones.
   */
  async measureLatency<Reply>(read: () => Promise<Reply>): Promise<Reply> {
    // This reply may wait behind that page.
    if (this.#pagesInFlight > 0) return await read();
    const began = this.#clock.now();
    const reply = await read();
    this.#latencyMs = this.#clock.now() - began;
    if (this.#latencyMs > busyMs && began > this.#timedOutAt + cautionMs)
      this.#bytes = this.#maxBytes;
    return reply;
  }

  /** Reads a page, and learns the size of the next one from it. */
  async measure<Page>(read: () => Promise<Page>, bytesOf: (page: Page) => number): Promise<Page> {
    const began = this.#clock.now();
    this.#pagesInFlight++;
    try {
      const page = await read();
      const growth = this.#growthAfter(this.#clock.now() - began);
      const affordable = Math.floor(growth * bytesOf(page));
      this.#bytes = Math.min(Math.max(this.#bytes, affordable), this.#maxBytes);
      return page;
    } catch (error) {
      this.#bytes = 1;
      if (this.#clock.now() - began > pageMs) this.#timedOutAt = this.#clock.now();
      throw error;
    } finally {
      this.#pagesInFlight--;
    }
  }

  #growthAfter(elapsedMs: number): number {
    const transferMs = Math.max(0, elapsedMs - this.#latencyMs);
    // If the latency alone uses up a page's time, a smaller page would hardly arrive sooner.
    const allowedMs = Math.max(pageMs - this.#latencyMs, this.#latencyMs / 2);
    return Math.min(maxGrowth, allowedMs / transferMs);
  }
}
