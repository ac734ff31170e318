/** Applies a list of accepted bugs to the results of a run. */

import { causeOf, pathToRoot } from "../report/failure-groups.ts";
import { decides } from "./provisional.ts";
import type { RequirementReport } from "./report.ts";
import type { Subject } from "../subject/subject.ts";
import type { RequirementOutcome } from "../run/outcome.ts";

/**
 * Turns an expected failure into a known failure, and an unexpected pass into a failure.
 *
 * @param results The results so far. An entry also covers the failures that share its cause.
 */
export function applyKnownFailures(
  outcome: RequirementOutcome,
  { knownFailures = {}, isQuick }: Pick<Subject, "knownFailures"> & { readonly isQuick?: boolean },
  results: readonly RequirementReport[],
): RequirementOutcome {
  const { story: _story, calls: _calls, life: _life, ...report } = outcome.report;
  const reasons = new Map(Object.entries(knownFailures));
  const own = reasons.get(report.id);
  if (report.status === "passed" && own !== undefined) {
    const condition = isQuick === true ? " if it also passes without --quick" : "";
    const message = `passes although listed in knownFailures: remove it${condition}`;
    return {
      ...outcome,
      report: { ...report, status: "failed", message, reason: own, unexpectedPass: true },
    };
  }
  if (report.status !== "failed") return outcome;
  const entry = [...reasons.keys()].find((id) => covers(id, outcome.report, results));
  const reason = own ?? (entry && `${reasons.get(entry)} (same cause as ${entry})`);
  if (reason === undefined) return outcome;
  return { ...outcome, report: { ...report, status: "known-failure", reason } };
}

function covers(
  id: string,
  failure: RequirementReport,
  results: readonly RequirementReport[],
): boolean {
  const listed = results.find((each) => each.id === id);
  // Its own check is not selected, or has not finished.
  if (listed === undefined || listed.notRun === true) return failure.violates === id;
  if (listed.status !== "failed" || (decides(failure) && !decides(listed))) return false;
  // Two hangs, for example, have nothing but their kind to show that they are one bug.
  if (failure.origin === failure.failureKind) return false;
  // An entry covers what relies on it, but never a more basic requirement: that may be a new bug.
  return pathToRoot(failure, results).some(
    (step) => step.violates === id || causeOf(step) === causeOf(listed),
  );
}
