/** Builds and combines the results of requirements. */

import { isProvisional } from "../verdict/provisional.ts";
import type { RequirementReport, SelectedRequirement } from "../verdict/report.ts";
import type { Requirement } from "../requirements/requirement.ts";
import type { FailureKind } from "./findings.ts";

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

/** The fields that identify a requirement in a report. */
export function describeRequirement(requirement: Requirement): SelectedRequirement {
  const { id, level, profile, title } = requirement;
  const provisional = isProvisional(requirement) ? ({ provisional: true } as const) : {};
  return { id, level, ...provisional, profile, title };
}

/** The result of a requirement that did not start or finish because the run was stopped. */
export function notRun(requirement: Requirement): RequirementOutcome {
  const report: RequirementReport = {
    ...describeRequirement(requirement),
    durationMs: 0,
    status: "skipped",
    notRun: true,
    message: "the run was stopped first",
  };
  return { report, details: undefined, failures: [] };
}

/** Combines the results of two scenarios of one requirement. The more serious one decides. */
export function combine(one: RequirementOutcome, other: RequirementOutcome): RequirementOutcome {
  const deciding = seriousness(other.report) > seriousness(one.report) ? other : one;
  const durationMs = one.report.durationMs + other.report.durationMs;
  const notes = [...new Set([one, other].flatMap(({ report }) => report.notes ?? []))];
  const warnings = one.report.warnings ?? other.report.warnings;
  return {
    ...deciding,
    report: {
      ...deciding.report,
      durationMs,
      ...(notes.length > 0 && { notes }),
      ...(warnings && { warnings }),
    },
  };
}

function seriousness(report: RequirementReport): number {
  if (report.status === "failed") return 5;
  if (report.notRun === true) return 4;
  if (report.notJudged === true) return 3;
  if (report.notApplicable === true) return 0;
  return report.status === "skipped" ? 2 : 1;
}
