/** Decides in which order requirements run, so that a broken backend fails early. */

import type { Requirement } from "../requirements/requirement.ts";
import type { LifeSettings } from "./check-settings.ts";
import { scenarioCount } from "./splittable.ts";

/** A unit of work: a whole requirement, or one of its scenarios. */
export interface Task {
  readonly requirement: Requirement;
  readonly scenario?: number;
}

/** Started first, because they mostly sleep and would otherwise delay the end of the run. */
export const sleepingIds: readonly string[] = ["WATCH-038"];

/** Short checks for the mistakes that new backends make most often. */
export const basicIds: readonly string[] = [
  "CORE-001",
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

/**
 * Orders the work: basic checks, the other short ones, slow ones, then stress requirements.
 *
 * @param split Whether to make a task of each scenario, to spread them over worker processes.
 */
export function schedule(
  requirements: readonly Requirement[],
  settings: LifeSettings,
  split: boolean,
): Task[] {
  const tasks = requirements
    .toSorted((a, b) => stageOf(a) - stageOf(b))
    .flatMap((requirement): Task[] => {
      const count = split ? scenarioCount(requirement.check, settings) : undefined;
      if (count === undefined || count < 1) return [{ requirement }];
      return Array.from({ length: count }, (_, scenario) => ({ requirement, scenario }));
    });
  // Alternate between requirements, so that one failure can cancel the rest of its scenarios.
  return tasks.toSorted((a, b) => (a.scenario ?? 0) - (b.scenario ?? 0));
}

function stageOf({ id, isBroad }: Requirement): number {
  if (sleepingIds.includes(id)) return 0;
  if (basicIds.includes(id)) return 1;
  if (isBroad === true) return 4;
  return slowIds.includes(id) ? 3 : 2;
}
