/** Groups failures by the requirement that they violate, so that one bug is reported once. */

import { foundationsOf, specialCasesOf } from "../requirements/foundations.ts";
import { requirements } from "../requirements/index.ts";
import { decides } from "../verdict/provisional.ts";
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
  const failed = results
    .filter(({ status }) => status === "failed")
    .toSorted((a, b) => Number(decides(b)) - Number(decides(a)) || lengthOf(a) - lengthOf(b));
  // A failure that affects the verdict is never filed with one that does not.
  const groups = Map.groupBy(failed, (each) => `${decides(each)} ${causeOf(each, results)}`);
  return [...groups.values()]
    .map((members) => groupOf(members, results))
    .toSorted(
      (a, b) => Number(decides(b.first)) - Number(decides(a.first)) || doubtOf(a) - doubtOf(b),
    );
}

/** A key that is equal for failures with the same cause, given the run's other results. */
export function causeOf(
  result: RequirementReport,
  results: readonly RequirementReport[] = [],
): string {
  const { id, violates, origin } = rootOf(result, results);
  return violates ?? origin ?? id;
}

function rootOf(
  result: RequirementReport,
  results: readonly RequirementReport[],
): RequirementReport {
  return pathToRoot(result, results).at(-1) ?? result;
}

/** Follows a failure to that of the requirement which it violates or is built on, and so on. */
export function pathToRoot(
  result: RequirementReport,
  results: readonly RequirementReport[],
): readonly RequirementReport[] {
  const path = [result];
  for (const step of path) {
    const [next] = suspectsOf(step).flatMap((id) =>
      results.filter((each) => each.id === id && explains(each, step)),
    );
    if (next === undefined) break;
    if (path.includes(next)) {
      // Every way into a cycle must end at the same failure.
      const cycle = new Set(path.slice(path.indexOf(next)));
      return [...path, results.find((each) => cycle.has(each)) ?? next];
    }
    path.push(next);
  }
  return path;
}

/** The requirements whose bug would explain this failure, the most basic first. */
function suspectsOf(result: RequirementReport): readonly string[] {
  const { id, violates = id } = result;
  return hasWrongAnswer(result) ? [...foundationsOf(violates), violates, ...foundationsOf(id)] : [];
}

function explains(suspect: RequirementReport, failure: RequirementReport): boolean {
  const { id, violates = id, inSetUp = false } = suspect;
  // Such a check has found out nothing about its own requirement.
  if (inSetUp && violates !== id) return false;
  // A foundation may fail only because its check also meets the failure's own requirement.
  if (violates === failure.id && failure.violates !== id) return false;
  return suspect !== failure && hasWrongAnswer(suspect);
}

function groupOf(
  members: readonly RequirementReport[],
  results: readonly RequirementReport[],
): FailureGroup {
  const shortest = members[0] as RequirementReport;
  const ledBy = (first: RequirementReport, headline?: SelectedRequirement): FailureGroup => ({
    headline,
    first,
    others: members.filter((each) => each !== first),
  });
  if (isSideEffect(shortest))
    return ledBy(shortest, members.length <= fewChecks ? shortest : undefined);
  const roots = [...new Set(members.map((each) => rootOf(each, results)))];
  const cited = roots.find(({ id }) => members.some((each) => each.violates === id));
  const violates = cited?.id ?? roots[0]?.violates;
  const violated = decides(shortest) ? requirements.find(({ id }) => id === violates) : undefined;
  const holdsOtherwise = results.some(({ id, status }) => id === violates && status === "passed");
  if (violated !== undefined && !holdsOtherwise && !violated.isBroad)
    return ledBy(shortest, violated);
  // The rule holds in its own check, so the bug lies in what these checks add, such as a crash.
  const reached = roots.filter((each) => each.inSetUp !== true && members.includes(each));
  const specific = simplestCase(reached) ?? reached.find((each) => !isStress(each)) ?? reached[0];
  return ledBy(specific ?? shortest, specific ?? violated);
}

/** How indirect the evidence for a group's headline is. */
function doubtOf({ headline, first, others }: FailureGroup): number {
  const own = [first, ...others].find(({ id }) => id === headline?.id);
  if (own === undefined) return 1;
  if (isStress(own)) return 2;
  if (!hasWrongAnswer(own)) return 0;
  // An assertion that names no requirement is the check's own, unless many checks share it.
  const sharing = others.filter(({ origin }) => origin === own.origin);
  const isDirect =
    own.violates === undefined ? sharing.length < fewChecks : own.violates === own.id;
  if (isDirect || others.some((each) => suspectsOf(each).includes(own.id))) return 0;
  return isSpecialCase(own) ? 0 : 1;
}

function simplestCase(members: readonly RequirementReport[]): RequirementReport | undefined {
  const rank = (each: RequirementReport): number => specialCasesOf(each).indexOf(each.id);
  return members.filter(isSpecialCase).toSorted((a, b) => rank(a) - rank(b))[0];
}

function isSpecialCase(result: RequirementReport): boolean {
  return specialCasesOf(result).includes(result.id);
}

function isStress({ id }: RequirementReport): boolean {
  return requirements.some((each) => each.id === id && each.isBroad === true);
}

function lengthOf({ callCount, story }: RequirementReport): number {
  return callCount ?? story?.length ?? 0;
}

function hasWrongAnswer({ failureKind }: RequirementReport): boolean {
  return failureKind === "assertion" || failureKind === "rejection";
}

/** Whether the failure is unrelated to its requirement's sentence, as a leaked timer is. */
function isSideEffect({ failureKind }: RequirementReport): boolean {
  return failureKind === "leak" || failureKind === "stray" || failureKind === "close";
}
