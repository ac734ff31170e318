/** Compares the pausing sort with the built-in one. */

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { atOnce } from "../../../src/codec/steps.ts";
import { sortSteps } from "../../../src/backend/cache/sort.ts";

interface Item {
  readonly key: number;
  readonly place: number;
}

const byKey = (a: Item, b: Item): number => a.key - b.key;

test("is stable and matches the built-in sort, with or without merging", async () => {
  await fc.assert(
    fc.property(
      fc.constantFrom(0, 1, 4_096, 4_097, 20_000),
      fc.integer({ min: 1, max: 30_000 }),
      fc.integer({ min: 1, max: 997 }),
      (length, keys, factor) => {
        const items = Array.from({ length }, (_, place) => ({
          key: (place * factor) % keys,
          place,
        }));
        expect(atOnce(sortSteps(items, byKey))).toEqual(items.toSorted(byKey));
      },
    ),
    { numRuns: 20 },
  );
});
