/** Marks checks that consist of independent scenarios, which can run in different processes. */

import type { CheckContext } from "../stores/check-context.ts";
import type { LifeSettings } from "../stores/check-settings.ts";

type Check = (context: CheckContext) => Promise<void>;

const counters = new WeakMap<Check, (settings: LifeSettings) => number>();

/**
 * Declares how many scenarios a check has. The runner may then call the check once per scenario,
 * with the number in `context.lives.scenario`, and the check must run only that one.
 */
export function splittable(check: Check, count: (settings: LifeSettings) => number): Check {
  counters.set(check, count);
  return check;
}

/** The number of scenarios to schedule separately, or undefined if the check must run whole. */
export function scenarioCount(check: Check, settings: LifeSettings): number | undefined {
  // A time budget or a replay decides by itself which scenarios run.
  if (settings.seconds !== undefined || settings.only !== undefined) return undefined;
  return counters.get(check)?.(settings);
}
