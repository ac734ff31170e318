/** Finds the costs that grow faster than their job. */

import type { Spread } from "@engenho/sdk/internal";
import {
  type Figures,
  type Measure,
  type MeasureName,
  measureNames,
  measures,
} from "./measures.ts";

/** The figures of one store. */
export interface SizeResult {
  readonly resources: number;
  readonly figures: Figures;
}

/** A cost that grew faster than its job. */
export interface Growth {
  readonly measure: MeasureName;
  /** The median cost in the large store, divided by that in the small one. */
  readonly factor: number;
  /** The factor by which its job grew. */
  readonly expected: number;
}

/** Indexes, caches and noise stay below this. A cost that is one power too high has 10. */
const tolerance = 3;

/**
 * The cost in a small store counts as at least this many seconds or bytes. Work below it fits the
 * processor's caches and needs no garbage collection, so anything larger would look too costly.
 */
function leastCost({ unit, job }: Measure): number {
  if (unit === "bytes") return 4e6;
  if (job === "linear") return 3e-3;
  return unit === "seconds" ? 2e-4 : 1e-5;
}

/** Marks a measure only if even its best round in the large store is too costly. */
export function fastGrowth([small, large]: readonly SizeResult[]): Growth[] {
  if (small === undefined || large === undefined) return [];
  return measureNames.flatMap((measure) => {
    const [before, after] = [small.figures[measure], large.figures[measure]];
    if (before === undefined || after === undefined) return [];
    const { unit, job } = measures[measure];
    const expected = job === "constant" ? 1 : large.resources / small.resources;
    const base = costOf(before, unit).median;
    const cost = costOf(after, unit);
    const limit = tolerance * expected * Math.max(base, leastCost(measures[measure]));
    if (base <= 0 || cost.min <= limit) return [];
    return [{ measure, factor: cost.median / base, expected }];
  });
}

/** Turns a rate into the seconds for one call. */
function costOf(figure: Spread, unit: Measure["unit"]): Spread {
  if (unit !== "per second") return figure;
  return { median: 1 / figure.median, min: 1 / figure.max, max: 1 / figure.min };
}
