/** Decides in which order requirements run, so that a run ends or fails early. */

import type { Requirement } from "../requirements/requirement.ts";
import type { LifeSettings } from "../stores/check-settings.ts";
import { scenarioCount } from "../checks/splittable.ts";

/** A unit of work: a whole requirement, or one of its scenarios. */
export interface Task {
  readonly requirement: Requirement;
  readonly scenario?: number;
}

/** They mostly sleep, so they start at once and take no other task's place. */
export const sleepingIds: readonly string[] = ["WATCH-038", "EXT-016", "EXT-019", "CORE-120"];

/** Short checks for the mistakes that new backends make most often. */
export const basicIds: readonly string[] = [
  "CORE-001",
  "CORE-123",
  "CORE-082",
  "CORE-044",
  "CORE-100",
  "CORE-102",
  "CORE-107",
  "WATCH-003",
  "CONC-004",
  "EXT-001",
];

/** Not stress requirements, but many times slower than the median. */
export const slowIds: readonly string[] = [
  "CORE-056",
  "CORE-101",
  "CORE-106",
  "CORE-117",
  "CORE-118",
  "CORE-027",
  "CONC-014",
  "CORE-121",
  "EXT-020",
  "EXT-014",
  "WATCH-020",
  "SNAP-015",
  "CONC-001",
  "CONC-002",
  "CONC-005",
  "CONC-007",
  "CONC-010",
  "DUR-003",
  "DUR-008",
  "DUR-010",
  "DUR-011",
];

const stages = ["sleeping", "basic", "short", "slow", "stress", "alone"] as const;

/**
 * Orders the work. Short checks come first, because they find most bugs and explain them best.
 *
 * @param split Whether to make a task of each scenario.
 */
export function schedule(
  requirements: readonly Requirement[],
  settings: LifeSettings,
  { split }: { readonly split: boolean },
): Task[] {
  const tasks = requirements.flatMap((requirement): Task[] => {
    const count = split ? scenarioCount(requirement.check, settings) : undefined;
    if (count === undefined || count < 1) return [{ requirement }];
    return Array.from({ length: count }, (_, scenario) => ({ requirement, scenario }));
  });
  const rank = ({ requirement }: Task): number => stages.indexOf(stageOf(requirement));
  // Alternate between requirements, so that one failure can cancel the rest of its scenarios.
  return tasks.toSorted((a, b) => rank(a) - rank(b) || (a.scenario ?? 0) - (b.scenario ?? 0));
}

type Stage = (typeof stages)[number];

function stageOf({ id, isBroad, runsAlone }: Requirement): Stage {
  if (runsAlone === true) return "alone";
  if (sleepingIds.includes(id)) return "sleeping";
  if (basicIds.includes(id)) return "basic";
  if (isBroad === true) return "stress";
  return slowIds.includes(id) ? "slow" : "short";
}
