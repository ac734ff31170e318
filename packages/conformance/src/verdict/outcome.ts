/** The result of one requirement, and what it means for the run. */

import type { Requirement } from "../requirements/requirement.ts";
import type { FailureKind, RequirementReport, RequirementStatus } from "./report.ts";

/** The result of one requirement, with details that the report leaves out. */
export interface RequirementOutcome {
  /** The entry for the report. */
  readonly report: RequirementReport;
  /** Stacks and causes, shown by `--verbose`. */
  readonly details: string | undefined;
  /** The kind of each problem. Empty if there was none. */
  readonly failures: readonly FailureKind[];
  /** Says what, other than the backend, may have used up the time limit that failed the check. */
  readonly disturbance?: string | undefined;
}

/** A requirement's status, with a separate value for each reason for `skipped`. */
export type Outcome = RequirementStatus | "inconclusive" | "not-run" | "not-applicable";

/** The outcome of a result. A requirement without a result does not apply. */
export function outcomeOf(result: RequirementReport | undefined): Outcome {
  if (result === undefined || result.notApplicable === true) return "not-applicable";
  if (result.notRun === true) return "not-run";
  return result.notJudged === true ? "inconclusive" : result.status;
}

/** Whether a requirement affects the verdict: it is a MUST and is not provisional. */
export function decides({
  level,
  provisional,
}: {
  readonly level: Requirement["level"];
  readonly provisional?: true;
}): boolean {
  return level === "MUST" && provisional !== true;
}

/** Whether this result makes its subject not conformant. */
export function failsRun(result: RequirementReport): boolean {
  return result.status === "failed" && (decides(result) || result.unexpectedPass === true);
}
