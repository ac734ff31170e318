/** Decides the result of a whole run, and the command's exit status. */

import { decides, failsRun, outcomeOf } from "./outcome.ts";
import type { Report, SubjectReport } from "./report.ts";

export type RunResult = NonNullable<Report["result"]>;
export type StopSignal = NonNullable<Report["signal"]>;

/** The exit status for each result of a subject or a run, from the worst to the best. */
const exitStatuses: Readonly<Record<RunResult, number>> = {
  error: 2,
  failed: 1,
  interrupted: 2,
  "nothing-applies": 2,
  incomplete: 1,
  "known-failures": 1,
  inconclusive: 2,
  "needs-subject-file": 0,
  conformant: 0,
};

/** As in a shell: 128 plus the signal's number. */
const signalStatuses: Readonly<Record<StopSignal, number>> = {
  SIGHUP: 129,
  SIGINT: 130,
  SIGTERM: 143,
};

/** The signals that stop a run in an orderly way. */
export const stopSignals: readonly StopSignal[] = Object.keys(signalStatuses) as StopSignal[];

export interface Verdict {
  readonly result: RunResult;
  readonly exitStatus: number;
}

/** The fields of a report that decide its verdict. */
type Facts = Pick<Report, "subjects" | "stopped" | "error" | "signal" | "acceptsKnownFailures">;

/** The only source of a verdict, for the exit status and for every output. */
export function judgeRun(run: Facts): Verdict {
  const result = worstResult(run, false);
  if (run.signal !== undefined) return { result, exitStatus: signalStatuses[run.signal] };
  return { result, exitStatus: exitStatuses[worstResult(run, run.acceptsKnownFailures === true)] };
}

/** The report with its verdict, which comes first for those who read the file. */
export function withVerdict(report: Report): Report {
  const { schema, result: _result, exitStatus: _exitStatus, ...rest } = report;
  return { schema, ...judgeRun(report), ...rest };
}

function worstResult(
  { subjects, stopped, error, signal }: Facts,
  acceptsKnown: boolean,
): RunResult {
  const results = new Set(subjects.map((subject) => resultOf(subject, acceptsKnown)));
  if (error !== undefined) results.add("error");
  if (stopped !== undefined || signal !== undefined) results.add("interrupted");
  if (subjects.every(({ requirements }) => requirements.length === 0))
    results.add("nothing-applies");
  const worstFirst = Object.keys(exitStatuses) as RunResult[];
  return worstFirst.find((each) => results.has(each)) ?? "conformant";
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
