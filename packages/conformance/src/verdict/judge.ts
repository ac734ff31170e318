/** The only place where a requirement gets its status. */

import { type Attempt, failuresIn, inOrder, type Problem, replaces } from "./attempt.ts";
import { formsOf } from "./causes.ts";
import { type Accepted, reasonFor } from "./known-failures.ts";
import type { RequirementOutcome } from "./outcome.ts";
import type { RequirementReport, SelectedRequirement } from "./report.ts";

type Result = Pick<RequirementReport, "status"> & Partial<RequirementReport>;

/** Judges all attempts at a requirement, which may be in any order. */
export function judge(
  requirement: SelectedRequirement,
  given: readonly Attempt[],
  accepted: Accepted,
): RequirementOutcome {
  const attempts = inOrder(given);
  const firsts = attempts.filter(({ isRepeat }) => isRepeat !== true);
  const finals = firsts.map((first) => attempts.find((each) => replaces(each, first)) ?? first);
  const reasonOf = (each: Problem): string | undefined =>
    formsOf(requirement, each).flatMap((form) => reasonFor(form, accepted) ?? [])[0];

  // A case that was not judged may hide a new bug, so it outweighs a known failure.
  const failures = failuresIn(attempts);
  const isListed = accepted.reasons.has(requirement.id);
  const problem =
    failures.find((each) => isListed || reasonOf(each) === undefined) ??
    finals.flatMap(({ problems }) => problems).find(({ excuse }) => excuse !== undefined) ??
    (finals.some(({ leftOut }) => leftOut?.why === "stopped") ? undefined : failures[0]);
  const attempt = attempts.find(({ problems }) => problem && problems.includes(problem));
  const common = { ...requirement, ...remarksOf(firsts, finals) };
  if (problem === undefined || attempt === undefined) {
    const result = leftOutResult(finals) ?? passResult(requirement.id, accepted);
    return { report: { ...common, ...result }, details: undefined, failures: [] };
  }

  const limit = acceptedOtherStore(requirement.id, problem, accepted);
  if (limit !== undefined)
    return { report: { ...common, ...limit }, details: undefined, failures: [] };

  const result = problemResult(problem, attempt, reasonOf(problem));
  const repeat = attempts.find(({ isRepeat, part }) => isRepeat && part === attempt.part);
  const passedAlone =
    result.status === "failed" && repeat?.problems.length === 0 && !repeat.leftOut;
  const shown = [problem, ...(attempt.consequences ?? [])];
  return {
    report: { ...common, ...result, ...(passedAlone && { passedAlone }) },
    details: shown.flatMap(({ details }) => details ?? []).join("\n") || undefined,
    failures: problem.excuse === undefined ? shown.map(({ failureKind }) => failureKind) : [],
    disturbance: problem.excuse,
  };
}

/** The requirement that a store outlives its process. */
const killTest = "DUR-001";

/** A user who lists or skips the kill test has accepted that only one process has the stores. */
function acceptedOtherStore(
  id: string,
  { hasOtherStore, message }: Problem,
  { reasons, skipped = [] }: Accepted,
): Result | undefined {
  if (hasOtherStore !== true) return undefined;
  const entry = [id, killTest].find((each) => reasons.has(each));
  if (entry !== undefined) {
    const reason = `${reasons.get(entry)}${entry === id ? "" : ` (same cause as ${entry})`}`;
    return { status: "known-failure", failureKind: "error", message, reason };
  }
  if (!skipped.includes(killTest)) return undefined;
  return {
    status: "skipped",
    notApplicable: true,
    message: `${killTest} is skipped, and ${message}`,
  };
}

function problemResult(problem: Problem, attempt: Attempt, reason: string | undefined): Result {
  const { excuse, trace, details: _details, shrinksTo: _shrinksTo, ...facts } = problem;
  if (excuse !== undefined)
    return { status: "skipped", notJudged: true, message: excusedLine(problem), ...trace };
  const { seed, consequences = [] } = attempt;
  const lines = [...new Set([problem, ...consequences].map(({ message }) => message))];
  const more = lines.length > 3 ? `; and ${lines.length - 3} more` : "";
  const message = lines.slice(0, 3).join("; ") + more;
  const failure = { ...facts, message, ...(seed !== undefined && { seed }) };
  if (reason === undefined) return { status: "failed", ...failure, ...trace };
  const callCount = trace?.callCount;
  return { status: "known-failure", ...failure, ...(callCount && { callCount }), reason };
}

function leftOutResult(attempts: readonly Attempt[]): Result | undefined {
  const reasons = attempts.flatMap(({ leftOut }) => leftOut ?? []);
  const stopped = reasons.find(({ why }) => why === "stopped");
  if (stopped !== undefined) return { status: "skipped", notRun: true, message: stopped.reason };
  const noHook = reasons.find(({ why }) => why === "no-hook");
  if (noHook !== undefined) return { status: "skipped", message: noHook.reason };
  if (reasons[0] === undefined || reasons.length < attempts.length) return undefined;
  return { status: "skipped", notApplicable: true, message: reasons[0].reason };
}

function passResult(id: string, { reasons, flaky, isQuick }: Accepted): Result {
  const reason = reasons.get(id);
  if (reason === undefined || flaky.includes(id)) return { status: "passed" };
  const condition = isQuick ? " if it also passes without --quick" : "";
  const message = `passes although listed in knownFailures: remove it${condition}`;
  return { status: "failed", message, reason, unexpectedPass: true };
}

function remarksOf(
  firsts: readonly Attempt[],
  finals: readonly Attempt[],
): Pick<RequirementReport, "durationMs" | "notes" | "sizeNotes" | "warnings" | "keptStores"> {
  const repeated = firsts.filter((each) => !finals.includes(each));
  const excuses = repeated
    .flatMap(({ problems }) => problems.find(({ excuse }) => excuse !== undefined) ?? [])
    .map((each) => `repeated alone after an inconclusive attempt: ${excusedLine(each)}`);
  const warnings = finals.find((each) => each.warnings?.length)?.warnings;
  const notes = [...new Set([...finals.flatMap((each) => each.notes ?? []), ...excuses])];
  const sizeNotes = [...new Set(finals.flatMap((each) => each.sizeNotes ?? []))];
  const keptStores = [...repeated, ...finals].flatMap((each) => each.keptStores ?? []);
  return {
    durationMs: finals.reduce((sum, { durationMs = 0 }) => sum + durationMs, 0),
    ...(warnings && { warnings }),
    ...(notes.length > 0 && { notes }),
    ...(sizeNotes.length > 0 && { sizeNotes }),
    ...(keptStores.length > 0 && { keptStores }),
  };
}

function excusedLine({ message, excuse }: Problem): string {
  return `${message}; ${excuse}`;
}
