/** Groups failures that appear to have the same cause, so that one bug is reported once. */

import { requirements } from "../requirements/index.ts";
import type { Requirement } from "../requirements/requirement.ts";
import { decides } from "./provisional.ts";
import type { RequirementReport } from "./report.ts";

/** Failures with one cause. */
export interface FailureGroup {
  /** The failure that is easiest to read: the one with the shortest trace. */
  readonly first: RequirementReport;
  readonly others: readonly RequirementReport[];
}

/** A quoted BackendError that reports a fault in the backend. Its reason follows the last colon. */
const quotedFault = /\[(internal|corrupt|unavailable|timeout|permission_denied)\] (?:.*: )?(.+)$/;

/** Groups the failed results, with the shortest traces first. */
export function groupFailures(results: readonly RequirementReport[]): FailureGroup[] {
  const failed = results
    .filter(({ status }) => status === "failed")
    .toSorted((a, b) => (a.story?.length ?? 0) - (b.story?.length ?? 0));
  return [...Map.groupBy(failed, causeOf).values()].map(([first, ...others]) => ({
    first: first as RequirementReport,
    others,
  }));
}

/**
 * A key that is equal for failures with the same apparent cause. It affects only how failures are
 * shown. A failure that affects the verdict is never filed under one that does not.
 */
export function causeOf(result: RequirementReport): string {
  return `${decides(result)} ${signature(result)}`;
}

/** Whether the failure is unrelated to its requirement's sentence, as a leaked timer is. */
export function isSideEffect({ failureKind }: RequirementReport): boolean {
  return failureKind === "leak" || failureKind === "stray" || failureKind === "close";
}

function signature(result: RequirementReport): string {
  const { message = "", failureKind } = result;
  // The first problem identifies it. For a leak, that includes the line where it was created.
  const [firstProblem = message] = message.split("; ");
  if (failureKind === "leak") return firstProblem;
  if (isSideEffect(result)) return withoutNumbers(firstProblem);
  const fault = quotedFault.exec(firstProblem);
  if (fault !== null) return withoutNumbers(`${fault[1]} ${fault[2]}`);
  return citedId(result) ?? withoutNumbers(message);
}

/** A scenario's message cites the requirement that was violated. */
function citedId({ message = "", story }: RequirementReport): string | undefined {
  return story === undefined ? undefined : /\b[A-Z]+-\d{3}\b/.exec(message)?.[0];
}

/**
 * The requirement that a failure violates, if that is not the one whose check found it. A scenario
 * compares everything with its model, so it can find a bug that has nothing to do with its topic.
 */
export function otherViolated(result: RequirementReport): Requirement | undefined {
  const id = result.status === "failed" && !isSideEffect(result) ? citedId(result) : undefined;
  return id === result.id ? undefined : requirements.find((each) => each.id === id);
}

function withoutNumbers(text: string): string {
  return text.replaceAll(/\d+/g, "#");
}
