/** Divides the suite among many backends that differ from the in-memory one in little. */

import type { Requirement } from "../../src/index.ts";

const shares = process.env["SOAK"] === "true" ? 1 : 3;

/**
 * Every third requirement, beginning at another one for the next backend and the next seed; the lives, which have some of
 * everything; and those about what is claimed. The soak gives each backend all.
 */
export function shareOf(all: readonly Requirement[], backend: number): readonly Requirement[] {
  const first = backend + Number(process.env["SEED"]);
  return all.filter(
    ({ id, isBroad }, index) =>
      isBroad || id.startsWith("CORE-01") || (first + index) % shares === 0,
  );
}
