/** Decides the result of a whole run, and the command's exit status. */

import { decides, failsRun, outcomeOf } from "./outcome.ts";
import type { Report, SubjectReport } from "./report.ts";

/** The exit status for each result of a subject or a run, from the worst to the best. */
const exitStatuses = {
  failed: 1,
  interrupted: 2,
  "nothing-applies": 2,
  incomplete: 1,
  "known-failures": 1,
  inconclusive: 2,
  "needs-subject-file": 0,
  conformant: 0,
} as const;

export type RunResult = keyof typeof exitStatuses;

export interface Verdict {
  readonly result: RunResult;
  readonly exitStatus: 0 | 1 | 2;
}

/** @param acceptsKnown Whether a known failure counts as a pass, as with `--known-failure`. */
export function judgeRun(
  { subjects, stopped }: Pick<Report, "subjects" | "stopped">,
  acceptsKnown: boolean = false,
): Verdict {
  const results = new Set(subjects.map((subject) => resultOf(subject, acceptsKnown)));
  if (stopped !== undefined) results.add("interrupted");
  if (subjects.every(({ requirements }) => requirements.length === 0))
    results.add("nothing-applies");
  const worstFirst = Object.keys(exitStatuses) as RunResult[];
  const result = worstFirst.find((each) => results.has(each)) ?? "conformant";
  return { result, exitStatus: exitStatuses[result] };
}

/** The result of one subject. */
export function resultOf(subject: SubjectReport, acceptsKnown: boolean = false): RunResult {
  const { requirements, errors, address } = subject;
  if (errors.length > 0 || requirements.some(failsRun)) return "failed";
  const outcomes = new Set(requirements.filter(decides).map(outcomeOf));
  // A plugin cannot supply every hook, so skipped checks do not fail the test of an address.
  const maySkip = address !== undefined && outcomes.size > 1;
  if (outcomes.has("not-run") || (outcomes.has("skipped") && !maySkip)) return "incomplete";
  if (outcomes.has("known-failure") && !acceptsKnown) return "known-failures";
  if (outcomes.has("inconclusive")) return "inconclusive";
  return outcomes.has("skipped") ? "needs-subject-file" : "conformant";
}

/**
 * Whether the run is inconclusive: only problems that the backend may not have caused, such as
 * timeouts, keep the subjects from being conformant. The command then exits with 2.
 */
export function isUndecided({ subjects }: Report): boolean {
  return judgeRun({ subjects }).result === "inconclusive";
}
