/** How failures relate, by what they recorded and by what their requirements declare. */

import type { Requirement } from "../requirements/requirement.ts";
import type { Problem } from "./attempt.ts";
import type { RequirementReport, SelectedRequirement } from "./report.ts";

/** A problem of the check of one requirement. */
export type Failure = Pick<
  RequirementReport,
  "id" | "level" | "provisional" | "failureKind" | "violates" | "rulesOut" | "origin" | "inSetUp"
>;

/** The requirements that failures may name. */
export type Suite = readonly Pick<Requirement, "id" | "reliesOn">[];

/**
 * A precondition that is ignored only lets a write through. Unlike lost or torn data, that does not
 * explain the violation of an unrelated rule.
 */
const preconditions: ReadonlySet<string> = new Set(["CORE-044", "CORE-045", "CORE-082"]);

/** Other checks cite it only for a stuck handle, which also explains a failure of its own check. */
const recovery = "EXT-014";

/** A problem as it was found, and as it showed while it was shrunk. */
export function formsOf(requirement: SelectedRequirement, problem: Problem): Failure[] {
  const { shrinksTo = [], rulesOut } = problem;
  return [problem, ...shrinksTo].map((each) => ({
    ...requirement,
    ...each,
    ...(rulesOut && { rulesOut }),
  }));
}

/** A key that is equal for failures with the same cause. */
export function causeOf({ id, violates, origin }: Failure): string {
  return violates ?? origin ?? id;
}

/** The requirements whose bug would explain this failure, the most basic first. */
export function suspectsOf(failure: Failure, suite: Suite): string[] {
  if (!isWrongAnswer(failure)) return [];
  const { id, violates = id } = failure;
  const suspects = [...reliesOn(violates, suite), violates, ...reliesOn(id, suite)];
  return suspects.filter((each) => each !== id);
}

function reliesOn(id: string, suite: Suite): readonly string[] {
  return suite.find((each) => each.id === id)?.reliesOn ?? [];
}

/** The failure, followed by those that explain it, then those that explain them, and so on. */
export function withExplanations<T extends Failure>(
  failure: T,
  all: readonly T[],
  suite: Suite,
): T[] {
  const found = new Set([failure]);
  for (const step of found) {
    for (const id of suspectsOf(step, suite)) {
      for (const each of all) if (each.id === id && explains(each, step, suite)) found.add(each);
    }
  }
  return [...found].filter((each) => causeOf(each) !== failure.rulesOut);
}

function explains(suspect: Failure, failure: Failure, suite: Suite): boolean {
  const { id, violates = id, inSetUp = false } = suspect;
  // Such a check has found out nothing about its own requirement.
  if (inSetUp && violates !== id) return false;
  // A basic check may fail only because it also meets the failure's own requirement.
  if (violates === failure.id && failure.violates !== id && violates !== recovery) return false;
  const cited = failure.violates ?? failure.id;
  if (suspect.violates === id && preconditions.has(id))
    return cited === id || reliesOn(cited, suite).includes(id);
  return isWrongAnswer(suspect);
}

function isWrongAnswer({ failureKind }: Failure): boolean {
  return failureKind === "assertion" || failureKind === "rejection";
}
