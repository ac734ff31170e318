/** Repeats checks that did not pass, with no other check beside them. */

import { causeOf } from "../report/failure-groups.ts";
import type { RequirementOutcome } from "./outcome.ts";

/** Whether something other than the backend may have used up a time limit. */
export function isDisturbed({ report, disturbance }: RequirementOutcome): boolean {
  return report.notJudged === true || disturbance !== undefined;
}

/** The repeats of one subject's run. */
export class Repeats {
  /** Causes that also fail alone. One bug can fail dozens of checks. */
  readonly #confirmed = new Set<string>();
  /** The time left for repeats that do not pass. If a store hangs, each takes a whole timeout. */
  #budgetMs: number;

  constructor(timeoutMs: number) {
    this.#budgetMs = 2 * timeoutMs;
  }

  /** Returns the final outcome of a check that failed or was inconclusive. */
  async judge(
    first: RequirementOutcome,
    runAlone: () => Promise<RequirementOutcome>,
  ): Promise<RequirementOutcome> {
    const cause = causeOf(first.report);
    if (this.#confirmed.has(cause)) return first;
    if (this.#budgetMs <= 0) return withoutRepeat(first);
    const started = performance.now();
    const second = await runAlone();
    const { status, notRun, notes = [] } = second.report;
    if (notRun === true) return withoutRepeat(first);
    if (status !== "passed") this.#budgetMs -= performance.now() - started;
    if (status === "failed") this.#confirmed.add(causeOf(second.report));

    if (isDisturbed(first)) {
      const note = `repeated alone after an inconclusive attempt: ${withoutRepeat(first).report.message}`;
      return { ...second, report: { ...second.report, notes: [...notes, note] } };
    }
    if (status !== "passed") return first;
    return { ...first, report: { ...first.report, passedAlone: true } };
  }
}

function withoutRepeat(outcome: RequirementOutcome): RequirementOutcome {
  const { report, disturbance } = outcome;
  if (disturbance === undefined) return outcome;
  const message = `${report.message}; ${disturbance}`;
  return { ...outcome, report: { ...report, status: "skipped", notJudged: true, message } };
}
