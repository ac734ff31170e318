/** Decides which failures a list of accepted bugs covers. */

import { causeOf, type Failure, type Suite, withExplanations } from "./causes.ts";
import { decides } from "./outcome.ts";

/** The accepted bugs of a run, and the facts that decide what else they cover. */
export interface Accepted {
  /** The reason for each listed requirement. */
  readonly reasons: ReadonlyMap<string, string>;
  /** The listed requirements that may also pass. */
  readonly flaky: readonly string[];
  /** The requirements that `--skip` leaves out. */
  readonly skipped?: readonly string[] | undefined;
  /** Whether the run is so small that it may miss a listed bug. */
  readonly isQuick: boolean;
  /** The run's failures, in any order. Only those of listed requirements and suspects matter. */
  readonly failures: readonly Failure[];
  readonly suite: Suite;
}

/** Why a failure is accepted. Undefined if it is not. */
export function reasonFor(failure: Failure, accepted: Accepted): string | undefined {
  const { reasons } = accepted;
  if (reasons.has(failure.id)) return reasons.get(failure.id);
  const entry = [...reasons.keys()].find((id) => covers(id, failure, accepted));
  return entry && `${reasons.get(entry)} (same cause as ${entry})`;
}

/** Whether an entry for this requirement accepts the failure. */
export function covers(
  id: string,
  failure: Failure,
  { failures, suite }: Pick<Accepted, "failures" | "suite">,
): boolean {
  if (failure.id === id) return true;
  const own = failures.filter((each) => each.id === id);
  if (own.length === 0) return failure.violates === id;
  if (decides(failure) && !own.some(decides)) return false;
  // Two hangs, for example, have nothing but their kind to show that they are one bug.
  if (failure.origin === failure.failureKind) return false;
  const causes = new Set([id, ...own.map(causeOf)]);
  return withExplanations(failure, failures, suite).some((each) => causes.has(causeOf(each)));
}
