/** Collects what happened while one requirement was checked. No findings means a pass. */

import { AssertionError } from "node:assert";
import { BackendError } from "@engenho/sdk";
import { causeChain, errorDetails, errorLine } from "../subject/error-line.ts";
import type { CallHistory, HistoryPosition } from "../stores/history/call-history.ts";
import type { MeasureSlowness } from "../stores/leaks/requirement-scope.ts";
import { LimitError } from "../stores/timing/result-timeout.ts";
import { NotApplicableSignal, InconclusiveSignal, skipIn } from "../stores/skip-signal.ts";
import { ScenarioError } from "../checks/scenarios/scenario-error.ts";
import { isFault, originOf } from "./failure-origin.ts";
import { violatedBy } from "../checks/violations.ts";

/**
 * How a requirement failed: an `assertion` of its check, the `rejection` of a call that should
 * have succeeded, any other `error`, a `timeout`, a failed `close`, a `leak`, or a `stray`
 * (uncaught) error.
 */
export type FailureKind =
  | "assertion"
  | "rejection"
  | "error"
  | "timeout"
  | "close"
  | "leak"
  | "stray";

export class Findings {
  /** One line per problem. */
  readonly problems: string[] = [];
  /** The kind of each problem. */
  readonly kinds: FailureKind[] = [];
  /** Stacks and causes. */
  readonly details: string[] = [];
  /** Remarks from `context.note`. */
  readonly notes: Set<string> = new Set();
  /** The trace of a failed scenario. */
  trace: Pick<ScenarioError, "story" | "life"> | undefined;
  /** Where in the history of calls the check failed or timed out. */
  failedAt: HistoryPosition | undefined;
  /** What the first problem violates, and where it arose. */
  attribution: { readonly violates?: string; readonly origin?: string; readonly inSetUp?: true } =
    {};
  /** Why the check was skipped. */
  skipped: string | undefined;
  /** Why the requirement does not apply. */
  notApplicable: string | undefined;
  /** The timeout that expired on an overloaded machine, and the measured slowdown. */
  inconclusive: string | undefined;
  /** Whether the first problem is an expired time limit, and not a wrong answer. */
  ranOutOfTime = false;

  add(
    kind: FailureKind,
    problems: readonly string[],
    origin: string | undefined = kind === "assertion" ? undefined : kind,
  ): void {
    if (this.problems.length === 0 && problems.length > 0 && origin !== undefined)
      this.attribution = { origin };
    for (const problem of problems) {
      this.problems.push(problem);
      this.kinds.push(kind);
    }
  }

  /**
   * Adds timeouts. On an overloaded machine they are inconclusive, unless there is another problem.
   */
  addTimeouts(kind: FailureKind, late: readonly string[], measureSlowness: MeasureSlowness): void {
    const isOnlyProblem = late.length > 0 && this.problems.length === 0;
    this.ranOutOfTime ||= isOnlyProblem;
    const slowness = isOnlyProblem ? measureSlowness() : undefined;
    if (slowness === undefined) this.add(kind, late);
    else this.inconclusive ??= `${late[0]}; ${slowness}`;
  }

  /**
   * Adds the error that a check threw.
   *
   * @param backendTimeouts Errors with which the backend gave up waiting for its own system.
   */
  addError(
    error: unknown,
    backendTimeouts: ReadonlySet<BackendError>,
    measureSlowness: MeasureSlowness,
  ): void {
    const skip = skipIn(error);
    if (skip instanceof InconclusiveSignal) this.inconclusive = skip.message;
    else if (skip instanceof NotApplicableSignal) this.notApplicable = skip.message;
    else if (skip !== undefined) this.skipped ??= skip.message;
    if (skip !== undefined) return;

    const line = errorLine(error);
    // Assertions quote the backend's error instead of keeping it as their cause.
    const isTimeout = [...backendTimeouts].some(({ reason }) => line.includes(reason));
    if (isTimeout) this.addTimeouts(kindOf(error), [line], measureSlowness);
    else this.add(kindOf(error), [line]);
    this.ranOutOfTime ||= causeChain(error).some((each) => each instanceof LimitError);
    this.details.push(errorDetails(error));
    const violates = isFault(error) ? undefined : violatedBy(error);
    const origin = originOf(error);
    this.attribution = {
      ...(violates !== undefined && { violates }),
      ...(origin !== undefined && { origin }),
      ...(error instanceof ScenarioError && error.inSetUp && { inSetUp: true }),
    };
    if (error instanceof ScenarioError) this.trace = { story: error.story, life: error.life };
  }

  /** How long this process was blocked during the call whose error failed the check, if it was. */
  starvedMs(starved: ReadonlyMap<Error, number>): number | undefined {
    const [problem = ""] = this.problems;
    const isQuoted = (error: Error): boolean =>
      problem.includes(BackendError.is(error) ? error.reason : error.message);
    return [...starved].find(([error]) => isQuoted(error))?.[1];
  }

  /** Adds what the stores' judges have found. Call it after the handles are closed. */
  addJudgements(history: CallHistory, isAboutStreams: boolean): void {
    const { wrongError, notes, lostEvent } = history.judgements;
    for (const note of notes.values()) this.notes.add(note);
    if (wrongError !== undefined && this.problems.length === 0) {
      this.inconclusive = undefined;
      this.add("assertion", [wrongError.message]);
      this.failedAt = history.positionOf(causeChain(wrongError));
    }
    if (lostEvent === undefined) return;
    if (this.inconclusive !== undefined) this.inconclusive = `${lostEvent}; ${this.inconclusive}`;
    else if (this.problems.length > 0) {
      this.problems[0] = `${lostEvent}; ${this.problems[0]}`;
      // Whatever assertion noticed it, the bug is in the stream.
      this.attribution = {
        ...this.attribution,
        violates: "EXT-005",
        ...(!isAboutStreams && { inSetUp: true }),
      };
    }
  }

  /** The distinct problems on one line. */
  summary(): string {
    const distinct = [...new Set(this.problems)];
    const shown = distinct.slice(0, 3).join("; ");
    return distinct.length > 3 ? `${shown}; and ${distinct.length - 3} more` : shown;
  }
}

/** Looks at the causes too, because property tests wrap the error. */
function kindOf(error: unknown): FailureKind {
  for (const each of causeChain(error)) {
    if (each instanceof AssertionError) return "assertion";
    if (BackendError.is(each)) return "rejection";
  }
  return "error";
}
