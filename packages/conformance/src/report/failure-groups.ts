/** Groups failures by the requirement that they violate, so that one bug is reported once. */

import { requirements } from "../requirements/index.ts";
import { causeOf, withExplanations } from "../verdict/causes.ts";
import { decides } from "../verdict/outcome.ts";
import type { RequirementReport, SelectedRequirement } from "../verdict/report.ts";

/** Failures with one cause. */
export interface FailureGroup {
  /** The requirement that names the bug. Undefined if none does, as for a leak in every check. */
  readonly headline: SelectedRequirement | undefined;
  /** The failure that is easiest to read: the one with the fewest calls. */
  readonly first: RequirementReport;
  readonly others: readonly RequirementReport[];
}

/** A failure in so few checks is probably caused by what they test. */
const fewChecks = 3;

/** The heading of a group without a headline. */
export const noHeadline: string = "A failure outside what the checks are about";

/** Groups the failed results. Those that affect the verdict come first, then the clearest. */
export function groupFailures(results: readonly RequirementReport[]): FailureGroup[] {
  const failed = results.filter(({ status }) => status === "failed").toSorted(clearestFirst);
  // A failure that affects the verdict is never filed with one that does not.
  const groups = Map.groupBy(failed, (each) => `${decides(each)} ${rootCauseOf(each, failed)}`);
  return [...groups.values()].map((members) => groupOf(members, failed, results));
}

/** A key that is equal for the failures of one group. */
export function rootCauseOf(
  failure: RequirementReport,
  failed: readonly RequirementReport[],
): string {
  return causeOf(rootOf(failure, failed));
}

/** The most basic failure that explains this one. Of several in a cycle, always the same. */
function rootOf(
  failure: RequirementReport,
  failed: readonly RequirementReport[],
): RequirementReport {
  const chainOf = (each: RequirementReport): RequirementReport[] =>
    withExplanations(each, failed, requirements);
  const [end = failure] = chainOf(failure).toSorted(
    (a, b) => chainOf(a).length - chainOf(b).length,
  );
  const cycle = chainOf(end);
  return failed.find((each) => cycle.includes(each)) ?? end;
}

/** Leads with the violated requirement, or else with the clearest check that found the cause. */
function groupOf(
  members: readonly RequirementReport[],
  failed: readonly RequirementReport[],
  results: readonly RequirementReport[],
): FailureGroup {
  const clearest = members[0] as RequirementReport;
  const ledBy = (first: RequirementReport, headline?: SelectedRequirement): FailureGroup => ({
    headline,
    first,
    others: members.filter((each) => each !== first),
  });
  if (isSideEffect(clearest))
    return ledBy(clearest, members.length <= fewChecks ? clearest : undefined);
  const roots = members.filter((each) => rootOf(each, failed) === each);
  const cited = roots.find(({ id }) => members.some((each) => each.violates === id));
  const violates = cited?.id ?? roots[0]?.violates;
  const violated = decides(clearest) ? requirements.find(({ id }) => id === violates) : undefined;
  const holdsOtherwise = results.some(({ id, status }) => id === violates && status === "passed");
  if (violated !== undefined && !holdsOtherwise && !violated.isBroad)
    return ledBy(clearest, violated);
  // The rule holds in its own check, so the bug lies in what these checks add, such as a crash.
  const specific = roots.find(({ inSetUp }) => inSetUp !== true);
  return ledBy(specific ?? clearest, specific ?? violated);
}

function clearestFirst(a: RequirementReport, b: RequirementReport): number {
  return (
    Number(decides(b)) - Number(decides(a)) ||
    Number(isStress(a)) - Number(isStress(b)) ||
    lengthOf(a) - lengthOf(b)
  );
}

function isStress({ id }: RequirementReport): boolean {
  return requirements.some((each) => each.id === id && each.isBroad === true);
}

function lengthOf({ callCount, story }: RequirementReport): number {
  return callCount ?? story?.length ?? 0;
}

/** Whether the failure is unrelated to its requirement's sentence, as a leaked timer is. */
function isSideEffect({ failureKind }: RequirementReport): boolean {
  return failureKind === "leak" || failureKind === "stray" || failureKind === "close";
}
