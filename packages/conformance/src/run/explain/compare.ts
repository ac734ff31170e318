/** Finds the first call of a record that disagrees with a plain map and log. */

import { compareCommitIds, comparePositions } from "./compare-positions.ts";
import { compareReads, compareRevisions } from "./compare-reads.ts";
import { compareStreams, compareSyncs } from "./compare-streams.ts";
import { compareWrites } from "./compare-writes.ts";
import { type Disagreement, onlyFirst, timeOf } from "./disagreement.ts";
import type { Model } from "./model.ts";

/** Each goes through the calls in order. If two object to the same call, the first is reported. */
const comparisons = [
  compareReads,
  compareWrites,
  comparePositions,
  compareSyncs,
  compareRevisions,
  compareCommitIds,
];

/** A disagreement in the original of a crash image comes first, because it needs no crash. */
export function firstDisagreement(model: Model): Disagreement | undefined {
  const inOriginal = model.original && firstDisagreement(model.original);
  return inOriginal ?? ownDisagreement(model);
}

export function ownDisagreement(model: Model): Disagreement | undefined {
  const found = [
    ...comparisons.flatMap((compare) => onlyFirst(compare(model))),
    ...compareStreams(model),
  ];
  const [first] = found.toSorted((a, b) => timeOf(a) - timeOf(b));
  return first !== undefined && timeOf(first) < model.endsAt ? first : undefined;
}
