/** Turns errors, timeouts and leaks into facts, and looks for what may excuse them. */

import { AssertionError } from "node:assert";
import { BackendError } from "@engenho/sdk";
import { causeChain } from "@engenho/sdk/internal";
import { originOf, violationOf } from "../checks/failure-cause.ts";
import { ScenarioError } from "../checks/scenarios/scenario-error.ts";
import { isBinding, ruledOutBy } from "../checks/violations.ts";
import type { Requirement } from "../requirements/requirement.ts";
import type { HistoryPosition } from "../stores/history/call-history.ts";
import { lowFileLimit } from "../stores/leaks/open-files.ts";
import type { MeasureSlowness, RequirementScope } from "../stores/leaks/requirement-scope.ts";
import type { Closing } from "../stores/open-stores.ts";
import { ExcusedTimeout, isSkip, OtherStoreSignal } from "../stores/skip-signal.ts";
import type { CallLog } from "../stores/timing/call-log.ts";
import { formatDuration, mostProgress } from "../stores/timing/deadline.ts";
import { LimitError } from "../stores/timing/result-timeout.ts";
import { errorDetails, errorLine } from "../subject/error-line.ts";
import type { RunState } from "../subject/plugin-subject.ts";
import type { Problem, Symptom } from "../verdict/attempt.ts";
import type { FailureKind } from "../verdict/report.ts";

/** A problem, with what is needed to trace and excuse it. */
export interface Finding extends Problem {
  /** Where in the history of calls it arose. */
  readonly at?: HistoryPosition;
  /** Whether it is an expired time limit, and not a wrong answer. */
  readonly isTimeLimit?: boolean;
  /** Set if no delay can explain it. */
  readonly isWrongAnswer?: true;
  /** What was thrown. */
  readonly error?: unknown;
}

/** Whether no delay so far can explain what a check threw. */
export function isWrongAnswer(error: unknown, calls: CallLog): boolean {
  const chain = causeChain(error);
  if (isSkip(error) || chain.some((each) => each instanceof LimitError)) return false;
  const late = [...calls.timeouts, ...calls.starved.keys()];
  if (chain.some((each) => calls.prompt.has(each) && !late.includes(each))) return true;
  const message = errorLine(error);
  return !late.some((each) => quotes(message, each));
}

export function wrongAnswerFinding(error: unknown, calls: CallLog): Finding {
  return { ...factsOf(error, calls), isWrongAnswer: true };
}

/** Describes what a check threw. Load comes in bursts, so call it at once. */
export function errorFinding(
  error: unknown,
  calls: CallLog,
  measureSlowness: MeasureSlowness,
): Finding {
  if (isWrongAnswer(error, calls)) return wrongAnswerFinding(error, calls);
  const chain = causeChain(error);
  const excused = chain.find((each) => each instanceof ExcusedTimeout);
  if (excused !== undefined)
    return {
      failureKind: "timeout",
      message: excused.message,
      excuse: excused.excuse,
      ...(excused instanceof OtherStoreSignal && { hasOtherStore: true }),
      at: calls.history.positionOf(chain),
    };

  const facts = factsOf(error, calls);
  const hasTimedOut = [...calls.timeouts].some((each) => quotes(facts.message, each));
  return {
    ...facts,
    isTimeLimit: hasTimedOut || chain.some((each) => each instanceof LimitError),
    excuse: hasTimedOut ? measureSlowness() : undefined,
  };
}

function factsOf(error: unknown, calls: CallLog): Finding {
  const at = calls.history.positionOf(causeChain(error));
  const scenario = error instanceof ScenarioError ? error : undefined;
  const [first, second] = at.store?.entries ?? [];
  const hasNotOpened = first?.name === "open" && first.isRejected && second === undefined;
  return {
    ...symptomOf(error),
    message: errorLine(error),
    ...(isBinding(error) && { level: "MUST" }),
    shrinksTo: scenario?.otherErrors.map((each) => ({
      ...symptomOf(each),
      failureKind: "assertion",
    })),
    ...((hasNotOpened || scenario?.inSetUp === true) && { inSetUp: true }),
    ...(scenario && { trace: { story: scenario.steps, life: scenario.scenario } }),
    details: errorDetails(error),
    at,
    error,
  };
}

function symptomOf(error: unknown): Symptom {
  const violates = violationOf(error);
  const rulesOut = ruledOutBy(error);
  const origin = originOf(error);
  return {
    failureKind: kindOf(causeChain(error)),
    ...(violates !== undefined && { violates }),
    ...(rulesOut !== undefined && { rulesOut }),
    ...(origin !== undefined && { origin }),
  };
}

/** Looks at the causes too, because property tests wrap the error. */
function kindOf(chain: readonly Error[]): FailureKind {
  for (const each of chain) {
    if (each instanceof AssertionError) return "assertion";
    if (BackendError.is(each)) return "rejection";
  }
  return "error";
}

/** Many assertions quote the backend's error instead of keeping it as their cause. */
function quotes(message: string, error: Error): boolean {
  return message.includes(BackendError.is(error) ? error.reason : error.message);
}

/** Describes a check that did not end. */
export function timeoutFinding(scope: RequirementScope, calls: CallLog): Finding {
  const { timeoutMs, progress, excused = 0, measureSlowness } = scope;
  const facts = { failureKind: "timeout", origin: "timeout", at: calls.history.position } as const;
  if (progress > mostProgress + excused) {
    const message = `stopped after ${mostProgress} responses and events: the store produces them endlessly`;
    return { ...facts, message };
  }
  const message = timeoutLine(timeoutMs, calls);
  return { ...facts, message, isTimeLimit: true, excuse: measureSlowness(timeoutMs) };
}

function timeoutLine(timeoutMs: number, calls: CallLog): string {
  const line = `timed out after ${formatDuration(timeoutMs)} without progress`;
  const pending = calls.pending(timeoutMs / 2);
  if (pending !== undefined) return `${line}: ${pending}`;
  const settled = calls.settled();
  if (settled === undefined) return line;
  return `${line}, after ${settled}`;
}

export function closingFindings({ late, problems }: Closing, scope: RequirementScope): Finding[] {
  const facts = { failureKind: "close", origin: "close" } as const;
  const excuse = late.length > 0 ? scope.measureSlowness() : undefined;
  return [
    ...late.map((message) => ({ ...facts, message, isTimeLimit: true, excuse })),
    ...problems.map((message) => ({ ...facts, message })),
  ];
}

export function leakFinding(origin: string): Finding {
  return { failureKind: "leak", origin, message: `leaked ${origin}: still there after close()` };
}

export function strayFinding(error: unknown): Finding {
  const message = `uncaught error: ${errorLine(error)}`;
  const origin = originOf(error) ?? "stray";
  return { failureKind: "stray", origin, message, error, details: errorDetails(error) };
}

/** If a change stream lost an event, the bug is there, whatever assertion noticed it. */
export function blameStream(
  finding: Finding,
  lostEvent: string,
  { profile }: Requirement,
): Finding {
  // The stream of a stuck handle is silent too, but that is a consequence.
  if (finding.violates === "EXT-014") return finding;
  return {
    ...finding,
    message: `${lostEvent}; ${finding.message}`,
    violates: "EXT-005",
    ...(profile !== "external" && { inSetUp: true }),
  };
}

/** What, other than the backend, explains a finding. */
export function excuseFor(
  finding: Finding,
  calls: CallLog,
  hasServerStalled: boolean,
): string | undefined {
  const { excuse, message, isTimeLimit } = finding;
  if (excuse !== undefined) return excuse;
  const starvedMs = [...calls.starved].find(([error]) => quotes(message, error))?.[1];
  if (starvedMs !== undefined && finding.isWrongAnswer !== true)
    return `a hook or another check blocked the process for ${formatDuration(starvedMs)}`;
  // The hook uses no relay. That of an object store calls the author's `remove`, see CORE-123.
  if (isTimeLimit === true && hasServerStalled)
    return "the clean-up did not end either, so either that hook or the server is stuck";
  return lowFileLimit(message);
}

export interface ProblemWithErrors extends Problem {
  readonly errors?: RunState["errors"];
}

/** The error of a backend or hook behind a finding, and its causes, as plain data. */
export function errorsBehind(
  { error, message, at }: Pick<Finding, "error" | "message" | "at">,
  hookErrors: readonly unknown[],
): RunState["errors"] {
  const rejections = at?.store?.entries.filter(({ isRejected }) => isRejected) ?? [];
  const thrown = [...rejections.map(({ result }) => result), ...hookErrors];
  const found =
    causeChain(error).find((each) => BackendError.is(each) || thrown.includes(each)) ??
    thrown.find((each) => each instanceof Error && each.message !== "" && quotes(message, each));
  return causeChain(found).map((each: Error & { code?: unknown }) => ({
    code: ["string", "number"].includes(typeof each.code) ? String(each.code) : undefined,
    message: errorLine(each),
  }));
}
