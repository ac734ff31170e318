/** The facts that a check records. They have no status until they are judged. */

import type { FailureKind, RequirementReport } from "./report.ts";

/** The facts by which problems are compared. */
export interface Symptom extends Pick<
  RequirementReport,
  "violates" | "rulesOut" | "origin" | "inSetUp"
> {
  readonly failureKind: FailureKind;
}

/** One thing that went wrong. */
export interface Problem extends Symptom {
  readonly message: string;
  /** Replaces the level of a SHOULD that the backend has promised to meet. */
  readonly level?: "MUST";
  /** How shorter forms of its scenario failed, where that differs. */
  readonly shrinksTo?: readonly Symptom[] | undefined;
  /** What, other than the backend, explains it. Only a time limit or EMFILE can have one. */
  readonly excuse?: string | undefined;
  /** Set if the excuse is that a child process has another store, which no repeat cures. */
  readonly hasOtherStore?: true;
  /** What the report shows about it. It never affects a result. */
  readonly trace?: Pick<
    RequirementReport,
    "story" | "life" | "calls" | "callCount" | "explanation" | "remarks" | "timeline"
  >;
  /** Stacks and causes, for `--verbose`. */
  readonly details?: string;
}

/** One run of a check, or of one of its parts. */
export interface Attempt {
  readonly part?: number | undefined;
  /** Set on a second attempt, which ran with no other check beside it. */
  readonly isRepeat?: true;
  /** The first problem of each case that had one. */
  readonly problems: readonly Problem[];
  /** What went wrong afterwards, such as a leak. A failed case can leave anything behind. */
  readonly consequences?: readonly Problem[];
  /** Why the check did not test its requirement. */
  readonly leftOut?: LeftOut | undefined;
  readonly notes?: readonly string[];
  readonly sizeNotes?: readonly string[];
  readonly warnings?: readonly string[];
  readonly keptStores?: readonly string[];
  /** The last fault that the check injected, with a time that all processes share. */
  readonly lastFault?: { readonly description: string; readonly time: bigint } | undefined;
  readonly seed?: number;
  readonly durationMs?: number;
}

interface LeftOut {
  readonly why: "no-hook" | "not-applicable" | "stopped";
  readonly reason: string;
}

/** An attempt that did not start or finish. */
export const stoppedAttempt: Attempt = {
  problems: [],
  leftOut: { why: "stopped", reason: "the run was stopped first" },
};

/** Whether the attempt should run once more, because a problem may not be the backend's. */
export function hasExcuse({ problems }: Attempt): boolean {
  return problems.some(({ excuse }) => excuse !== undefined);
}

/** The problems that are the backend's, in the order of the parts. No repeat undoes one. */
export function failuresIn(attempts: readonly Attempt[]): Problem[] {
  return inOrder(attempts)
    .filter((each) => each.isRepeat !== true || attempts.some((first) => replaces(each, first)))
    .flatMap(({ problems }) => problems.filter(({ excuse }) => excuse === undefined));
}

/** Whether one attempt is the finished repeat of another that had an excuse. */
export function replaces(repeat: Attempt, first: Attempt): boolean {
  const isPair = repeat.isRepeat === true && first.isRepeat !== true && repeat.part === first.part;
  return isPair && hasExcuse(first) && repeat.leftOut?.why !== "stopped";
}

/** Sorts by part, so that nothing depends on which attempt ended first. */
export function inOrder(attempts: readonly Attempt[]): Attempt[] {
  const rank = ({ part = 0, isRepeat }: Attempt): number => 2 * part + (isRepeat === true ? 1 : 0);
  return attempts.toSorted((a, b) => rank(a) - rank(b));
}
