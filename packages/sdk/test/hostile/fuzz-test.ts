/** Defines a test that fuzzes one family. */

import { expect, test } from "vitest";
import { families } from "./families/index.ts";
import type { Family } from "./family.ts";
import { runFamily, type Tally } from "./run-family.ts";
import { inputsOf } from "./sizes.ts";

const seed = Number(process.env["SEED"]);

/**
 * Every input must be accepted correctly or rejected with a typed error. `look` makes further
 * assertions on the totals. `npm run fuzz` continues with the same inputs, so the soak adds none.
 */
export function testFamily(family: Family, look: (tally: Tally) => void = () => {}): void {
  test(`hostile inputs: ${family.name}`, { timeout: 900_000 }, async () => {
    const inputs = inputsOf(family, families, 20_000);
    const tally = await runFamily(family, { seed, from: 0, inputs });
    expect(tally.failure).toBeUndefined();
    // A family whose inputs are all rejected, or all accepted, tests very little.
    expect((tally.results["accepted"] ?? 0) / inputs).toBeGreaterThan(0.05);
    expect((tally.results["accepted"] ?? 0) / inputs).toBeLessThan(0.95);
    look(tally);
  });
}

/** Malformed CBOR is rejected within a few bytes, so it exercises little of the reader. */
export function expectWellFormedShare({ wellFormed = 0, inputs }: Tally): void {
  expect(wellFormed / inputs).toBeGreaterThan(0.3);
}
