/** Groups failures that appear to have the same cause, so that one bug is reported once. */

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
  const { message = "", story, failureKind } = result;
  // The first problem identifies it. For a leak, that includes the line where it was created.
  const [firstProblem = message] = message.split("; ");
  if (failureKind === "leak") return firstProblem;
  if (isSideEffect(result)) return withoutNumbers(firstProblem);
  const fault = quotedFault.exec(firstProblem);
  if (fault !== null) return withoutNumbers(`${fault[1]} ${fault[2]}`);
  // A scenario's message cites the requirement that was violated.
  const cited = story === undefined ? undefined : /\b[A-Z]+-\d{3}\b/.exec(message)?.[0];
  return cited ?? withoutNumbers(message);
}

function withoutNumbers(text: string): string {
  return text.replaceAll(/\d+/g, "#");
}
