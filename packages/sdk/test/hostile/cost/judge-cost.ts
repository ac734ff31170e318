/** Checks a family's measured cost against the limits. */

import type { FamilyCost } from "./measure.ts";
import type { Reader } from "./cost-families.ts";

/** A reader's cost limits per input byte. */
interface Ceiling {
  readonly steps: number;
  readonly bytes: number;
}

/**
 * About twice the cost of the most expensive family. YAML is read twice here: for its reference and
 * for a translation.
 */
const ceilings: Readonly<Record<Reader, Ceiling>> = {
  envelope: { steps: 70, bytes: 240 },
  snapshot: { steps: 5, bytes: 30 },
  restore: { steps: 7, bytes: 150 },
  yaml: { steps: 350, bytes: 14_500 },
  json: { steps: 40, bytes: 1_100 },
  hcl: { steps: 50, bytes: 420 },
  sealed: { steps: 15, bytes: 800 },
  reference: { steps: 1, bytes: 5 },
};

/** An allowance for fixed costs and the engine's own allocations, which measured at most 0.4 MB. */
export const slack = { steps: 10_000, bytes: 1_024 * 1_024 };

/** The maximum cost factor when the input size doubles. */
const maxGrowth = 2.2;

/** One line of the report. */
export interface CostVerdict {
  readonly family: string;
  /** Per byte of the largest input. */
  readonly stepsPerByte: number;
  readonly bytesPerByte: number;
  /** The largest growth of steps from one size to the next. */
  readonly growth: number;
  readonly isSlow: boolean;
}

export function judgeCost({ family, costs }: FamilyCost): CostVerdict {
  const reader = family.slice(0, family.indexOf(":")) as Reader;
  const largest = costs.at(-1) ?? { size: 1, steps: 0, bytes: 0 };
  const ceiling = ceilings[reader];
  let growth = 0;
  let isSlow = false;
  for (const [at, { size, steps, bytes }] of costs.entries()) {
    if (steps > ceiling.steps * size + slack.steps) isSlow = true;
    if (bytes > ceiling.bytes * size + slack.bytes) isSlow = true;
    const before = costs[at - 1];
    if (before === undefined) continue;
    growth = Math.max(growth, (2 * (steps / before.steps)) / (size / before.size));
    const doublings = size / before.size / 2;
    if (steps > maxGrowth * doublings * before.steps + slack.steps) isSlow = true;
    if (bytes > maxGrowth * doublings * before.bytes + slack.bytes) isSlow = true;
  }
  return {
    family,
    stepsPerByte: largest.steps / largest.size,
    bytesPerByte: largest.bytes / largest.size,
    growth,
    isSlow,
  };
}
