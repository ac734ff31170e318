/** Decides in which order requirements run, so that a run ends or fails early. */

import { isBasic, type Requirement } from "../requirements/requirement.ts";
import type { CheckSettings } from "../stores/check-settings.ts";
import type { Check } from "../stores/context.ts";

/** A unit of work: a whole check, or one of its parts. */
export interface Task {
  readonly requirement: Requirement;
  readonly part?: number | undefined;
  /** Whether the check goes on after a case has failed. Default: false. */
  readonly continues?: boolean;
  /** Whether the run accepts some bugs. Default: false. */
  readonly hasKnownFailures?: boolean;
  /** The requirements that the user skips, or lists as known failures. */
  readonly waived?: readonly string[] | undefined;
  /** Whether it is a second attempt, which runs alone. Default: false. */
  readonly isRepeat?: boolean;
  /** Whether it only finds out if a failure also occurs alone. Default: false. */
  readonly isConfirmation?: boolean;
}

const costs = ["first", "basic", "sleeping", "short", "slow", "stress"] as const;

/** One task for each part of the check, if it has parts. */
export function split(task: Task, { stressSeconds, replay }: CheckSettings): Task[] {
  const { parts }: Check = task.requirement.check;
  // A time budget or a replay decides by itself which scenarios run.
  if (parts === undefined || stressSeconds !== undefined || replay !== undefined) return [task];
  return Array.from({ length: parts }, (_, part) => ({ ...task, part }));
}

/** Short checks come first, because they find most bugs and explain them best. */
export function schedule(tasks: readonly Task[]): Task[] {
  // Alternate between requirements, so that one failure can cancel the rest of its parts.
  return tasks.toSorted((a, b) => rankOf(a) - rankOf(b) || (a.part ?? 0) - (b.part ?? 0));
}

/**
 * Divides requirements into stages, each of which ends before the next starts. A run that stops at
 * its first failure has more of them, so that this is the most basic failure and not the fastest.
 */
export function stagesOf(requirements: readonly Requirement[], bails: boolean): Requirement[][] {
  const stages = Object.groupBy(requirements, (each) => {
    if (each.cost === "first") return "first";
    if (!bails || !isBasic(each)) return "others";
    return each.profile === "external" ? "external" : "basic";
  });
  const { first = [], basic = [], external = [], others = [] } = stages;
  return [first, basic, external, others];
}

function rankOf({ requirement: { cost, isBroad, runsAlone } }: Task): number {
  if (runsAlone === true) return costs.length;
  return costs.indexOf(cost ?? (isBroad === true ? "stress" : "short"));
}
