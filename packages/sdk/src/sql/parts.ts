/** Limits what one statement sends or returns. */

import type { SqlSystem } from "./sql-system.ts";

export const partRows = 256;

/** About what a row takes besides its reference and envelope. */
export const rowBytes = 200;

/** The most envelope bytes in a batch or a log page. A larger envelope travels alone. */
export function partBytes({ maxEnvelopeBytes = Infinity }: SqlSystem): number {
  return Math.min(2 * 1024 * 1024, maxEnvelopeBytes);
}

/**
 * The most envelope bytes that a statement inserts or loads. In hexadecimal, they fit a
 * `max_allowed_packet` of 1 MiB. At 100 kB/s, they arrive within the default time limit, and before
 * PostgreSQL takes the transaction for idle.
 */
export const requestBytes: number = 256 * 1024;

interface Part<Item> {
  readonly items: Item[];
  bytes: number;
}

/** Splits items in order. No part is empty. */
export function* partsOf<Item>(
  maxBytes: number,
  items: readonly Item[],
  sizeOf: (item: Item) => number,
): Generator<Part<Item>> {
  let part: Part<Item> = { items: [], bytes: 0 };
  for (const item of items) {
    const isFull = part.items.length === partRows || part.bytes + sizeOf(item) > maxBytes;
    if (isFull && part.items.length > 0) {
      yield part;
      part = { items: [], bytes: 0 };
    }
    part.items.push(item);
    part.bytes += sizeOf(item);
  }
  if (part.items.length > 0) yield part;
}
