/** Groups the requirements that neither passed nor failed by their reason. */

import { type Outcome, outcomeOf } from "../verdict/outcome.ts";
import type { RequirementReport } from "../verdict/report.ts";

/** Results with the same outcome and reason. */
export interface Gap {
  readonly outcome: Outcome;
  readonly reason: string;
  readonly results: readonly RequirementReport[];
}

const outcomes: readonly Outcome[] = ["skipped", "inconclusive", "known-failure"];

export function gapsIn(all: readonly RequirementReport[]): Gap[] {
  return outcomes.flatMap((outcome) => {
    const members = all.filter((each) => outcomeOf(each) === outcome);
    const groups = Map.groupBy(members, ({ reason, message }) => reason ?? message ?? "");
    return [...groups].map(([reason, results]) => ({ outcome, reason, results }));
  });
}
