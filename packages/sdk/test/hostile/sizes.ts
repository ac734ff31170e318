/**
 * The number of fuzz inputs: the full count under `npm run soak`, and a few seconds' worth
 * otherwise.
 */

import type { Family } from "./family.ts";

export const isFull: boolean = process.env["SOAK"] === "true";

/** The total number of inputs in a full run. */
export const fullInputs = 1_000_000;

/** A family's share of a total number of inputs, in proportion to its weight. */
export function inputsOf(family: Family, families: readonly Family[], inputs: number): number {
  const whole = families.reduce((sum, { weight }) => sum + weight, 0);
  return Math.ceil((inputs * family.weight) / whole);
}
