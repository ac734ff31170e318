/** The number of fuzz inputs. */

import type { Family } from "./family.ts";

/** The total number of inputs of `npm run fuzz`. */
export const fullInputs = 1_000_000;

/** A family's share of a total number of inputs, in proportion to its weight. */
export function inputsOf(family: Family, families: readonly Family[], inputs: number): number {
  const whole = families.reduce((sum, { weight }) => sum + weight, 0);
  return Math.ceil((inputs * family.weight) / whole);
}
