/** Limits what one statement sends or returns. */

import type { SqlSystem } from "./sql-system.ts";

export const partRows = 256;

/** The most envelope bytes in a statement. A larger envelope travels alone. */
export function partBytes({ maxEnvelopeBytes = Infinity }: SqlSystem): number {
  return Math.min(2 * 1024 * 1024, maxEnvelopeBytes);
}

interface Part<Item> {
  readonly items: Item[];
  bytes: number;
}

/** Splits items in order. No part is empty. */
export function* partsOf<Item>(
  system: SqlSystem,
  items: readonly Item[],
  sizeOf: (item: Item) => number,
): Generator<Part<Item>> {
  let part: Part<Item> = { items: [], bytes: 0 };
  for (const item of items) {
    const isFull = part.items.length === partRows || part.bytes + sizeOf(item) > partBytes(system);
    if (isFull && part.items.length > 0) {
      yield part;
      part = { items: [], bytes: 0 };
    }
    part.items.push(item);
    part.bytes += sizeOf(item);
  }
  if (part.items.length > 0) yield part;
}
