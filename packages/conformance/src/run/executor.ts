/** Where tasks run: in this process, or in worker processes. */

import type { CheckSettings } from "../stores/check-settings.ts";
import type { RequirementOutcome } from "./outcome.ts";
import type { PreparedSubject } from "./prepare/prepare-subject.ts";
import { checkRequirement } from "./run-attempt.ts";
import type { Task } from "./schedule.ts";
import { callsMade } from "../stores/timing/last-call.ts";

export interface Executor {
  /** The number of processes that run checks. */
  readonly processes: number;
  /** The number of tasks to run at once, over all processes. */
  readonly concurrency: number;
  /**
   * Whether each scenario of a stress requirement is a task. That shortens the run, but which of
   * several failing scenarios is reported then depends on timing.
   */
  readonly splitsScenarios: boolean;
  /** Runs a task. If the signal aborts, cleans up its stores and resolves to "not run". */
  run(prepared: PreparedSubject, task: Task, signal: AbortSignal): Promise<RequirementOutcome>;
  /** Returns and forgets the errors in other processes that belong to no requirement. */
  takeErrors(): string[];
  /** The number of backend calls so far, over all processes. */
  callsMade(): number;
}

export function inProcessExecutor(settings: CheckSettings, concurrency: number): Executor {
  return {
    processes: 1,
    concurrency,
    splitsScenarios: false,
    run: (prepared, { requirement, scenario }, signal) => {
      const lives = scenario === undefined ? settings.lives : { ...settings.lives, scenario };
      return checkRequirement(prepared, requirement, { ...settings, lives }, signal);
    },
    takeErrors: () => [],
    callsMade,
  };
}
