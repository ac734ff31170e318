/** Where tasks run: in this process, or in worker processes. */

import type { CheckSettings } from "../stores/check-settings.ts";
import { callsMade } from "../stores/timing/last-call.ts";
import type { Attempt } from "../verdict/attempt.ts";
import type { PreparedSubject } from "./prepare/prepare-subject.ts";
import { runAttempt } from "./run-attempt.ts";
import type { Task } from "./schedule.ts";

export interface Executor {
  readonly settings: CheckSettings;
  /** The number of processes that run checks. */
  readonly processes: number;
  /** The number of tasks to run at once, over all processes. */
  readonly concurrency: number;
  /**
   * Whether the scenarios of a stress requirement run at once. That shortens the run, but which of
   * several failing scenarios is reported then depends on timing.
   */
  readonly splitsScenarios: boolean;
  /** Runs a task. If the signal aborts, cleans up its stores and resolves to a stopped attempt. */
  run(prepared: PreparedSubject, task: Task, signal: AbortSignal): Promise<Attempt>;
  /** Returns and forgets the errors in other processes that belong to no requirement. */
  takeErrors(): string[];
  /** The number of backend calls so far, over all processes. */
  callsMade(): number;
}

export function inProcessExecutor(settings: CheckSettings, concurrency: number): Executor {
  return {
    settings,
    processes: 1,
    concurrency,
    splitsScenarios: false,
    run: (prepared, task, signal) => runAttempt(prepared, task, settings, signal),
    takeErrors: () => [],
    callsMade,
  };
}
