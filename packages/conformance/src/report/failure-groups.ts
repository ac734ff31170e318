/** Groups failures by the requirement that they violate, so that one bug is reported once. */

import { requirements } from "../requirements/index.ts";
import { causeOf, withExplanations } from "../verdict/causes.ts";
import { decides } from "../verdict/outcome.ts";
import type { RequirementReport, SelectedRequirement } from "../verdict/report.ts";

/** Failures with one cause. */
export interface FailureGroup {
  /** The requirement that names the bug. Undefined if none does, as for a leak. */
  readonly headline: SelectedRequirement | undefined;
  /** The failure that is easiest to read: an explained one, or that with the fewest calls. */
  readonly first: RequirementReport;
  readonly others: readonly RequirementReport[];
  /** Set if the bug shows only in what the headline's check adds to a rule that holds otherwise. */
  readonly isSpecific?: boolean | undefined;
}

/** A failure in so few checks is probably caused by what they test. */
const fewChecks = 3;

/** The heading of a group without a headline. */
export function plainHeading({ failureKind }: RequirementReport): string {
  if (failureKind === "stray") return "An uncaught error of the backend would end the process";
  return failureKind === "leak"
    ? "The backend left something open after close()"
    : "The backend failed in a call that many checks make";
}

/** Groups the failed results. Those that affect the verdict come first, then the clearest. */
export function groupFailures(results: readonly RequirementReport[]): FailureGroup[] {
  const failed = results.filter(({ status }) => status === "failed").toSorted(clearestFirst);
  // Only a leak, which is about no requirement, joins failures that affect the verdict with others.
  const groups = Map.groupBy(
    failed,
    (each) => `${each.failureKind === "leak" || decides(each)} ${rootCauseOf(each, failed)}`,
  );
  return ledByExplanations([...groups.values()].map((each) => groupOf(each, failed, results)));
}

/** Joins the groups that one mistake of the author explains, and puts those first. */
function ledByExplanations(groups: readonly FailureGroup[]): FailureGroup[] {
  const membersOf = ({ first, others }: FailureGroup): RequirementReport[] => [first, ...others];
  const joined = Map.groupBy(groups, (group) => {
    const cause = bestExplained(membersOf(group))?.explanation?.cause;
    return cause === undefined ? group : `${decides(group.first)} ${cause}`;
  });
  const rank = ({ first }: FailureGroup): number =>
    2 * Number(!decides(first)) + Number(first.explanation === undefined);
  return [...joined.values()]
    .flatMap((parts) => {
      const members = parts.flatMap(membersOf);
      const first = bestExplained(members);
      if (first === undefined) return parts;
      const others = members.filter((each) => each !== first);
      return [{ ...(parts[0] as FailureGroup), first, others }];
    })
    .toSorted((a, b) => rank(a) - rank(b));
}

function bestExplained(members: readonly RequirementReport[]): RequirementReport | undefined {
  const explained = members.filter(({ explanation }) => explanation !== undefined);
  const replayed = explained.filter(({ explanation }) => explanation?.replayed === true);
  // An abridged explanation has no lines, and comes last.
  const length = ({ explanation }: RequirementReport): number =>
    explanation?.lines.length || Number.MAX_SAFE_INTEGER;
  return (replayed.length > 0 ? replayed : explained).toSorted((a, b) => length(a) - length(b))[0];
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
  if (clearest.failureKind === "leak" || clearest.failureKind === "stray") return ledBy(clearest);
  // A failure of `close` is unrelated to its requirement's sentence.
  if (clearest.failureKind === "close")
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
  const isSpecific =
    holdsOtherwise &&
    specific !== undefined &&
    !isStress(specific) &&
    roots.filter((each) => !isStress(each)).length <= fewChecks;
  return { ...ledBy(specific ?? clearest, specific ?? violated), isSpecific };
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
