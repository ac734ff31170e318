/** Divides the suite among many backends that differ only slightly from the in-memory one. */

import type { Requirement } from "../../src/index.ts";

const shares = process.env["SOAK"] === "true" ? 1 : 3;

/**
 * Selects every third requirement, with an offset that depends on the backend and the seed, plus
 * the stress and capability requirements. The soak run selects all.
 */
export function shareOf(all: readonly Requirement[], backend: number): readonly Requirement[] {
  const first = backend + Number(process.env["SEED"]);
  return all.filter(
    ({ id, isBroad }, index) =>
      isBroad || id.startsWith("CORE-01") || (first + index) % shares === 0,
  );
}
