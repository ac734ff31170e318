/** Runs a subject's requirements within the run's limits, and repeats those that did not pass. */

import { groupFailures } from "../report/failure-groups.ts";
import { failsRun } from "../verdict/provisional.ts";
import type { RequirementReport } from "../verdict/report.ts";
import type { Requirement } from "../requirements/requirement.ts";
import { Admission, handleLimit } from "./admission.ts";
import type { CheckSettings } from "../stores/check-settings.ts";
import type { Executor } from "./executor.ts";
import { isDisturbed, Repeats } from "./repeats.ts";
import { combine, notRun, type RequirementOutcome } from "./outcome.ts";
import { schedule, type Task } from "./schedule.ts";
import type { PreparedSubject } from "./prepare/prepare-subject.ts";
import { applyKnownFailures } from "../verdict/known-failures.ts";

export interface TaskRun {
  readonly settings: CheckSettings;
  readonly executor: Executor;
  /** Stops the run. Requirements that have not finished are reported as not run. */
  readonly signal: AbortSignal;
  /** If the run stops at its first failure, that failure aborts this. */
  readonly bail: AbortController | undefined;
  /** Whether to find out if a failure also occurs alone. */
  readonly repeatsFailures: boolean;
  /** Those of the subject and of the options. */
  readonly knownFailures: Readonly<Record<string, string>>;
}

/** The progress of one requirement, whose scenarios may be separate tasks. */
interface Progress {
  tasksLeft: number;
  outcome: RequirementOutcome | undefined;
  /** Aborted once the result is final, to cancel the remaining scenarios. */
  readonly finished: AbortController;
}

/** Returns the results in the order of the requirements, and passes each to `onEnd` when known. */
export async function runTasks(
  prepared: PreparedSubject,
  requirements: readonly Requirement[],
  { settings, executor, signal, bail, repeatsFailures, knownFailures }: TaskRun,
  onEnd: (outcome: RequirementOutcome) => void,
): Promise<RequirementReport[]> {
  const tasks = schedule(requirements, settings.lives, {
    split: executor.splitsScenarios,
  });
  const states = new Map<Requirement, Progress>();
  for (const [requirement, own] of Map.groupBy(tasks, (task) => task.requirement)) {
    const finished = new AbortController();
    states.set(requirement, { tasksLeft: own.length, outcome: undefined, finished });
  }
  const stateOf = (task: Task): Progress => states.get(task.requirement) as Progress;
  const outcomes = (): RequirementOutcome[] =>
    requirements.map((each) => states.get(each)?.outcome ?? notRun(each));
  const judged = (outcome: RequirementOutcome): RequirementOutcome => {
    const results = [...states.values()].flatMap((state) => state.outcome?.report ?? []);
    const isQuick = settings.lives.keepsLimits === true;
    return applyKnownFailures(outcome, { knownFailures, isQuick }, results);
  };
  const reports = (): RequirementReport[] => outcomes().map((each) => judged(each).report);

  const execute = async (task: Task, cancel: AbortSignal): Promise<RequirementOutcome> =>
    cancel.aborted ? notRun(task.requirement) : await executor.run(prepared, task, cancel);
  const stopped = bail === undefined ? signal : AbortSignal.any([signal, bail.signal]);
  const attempt = (task: Task): Promise<RequirementOutcome> =>
    execute(task, AbortSignal.any([stopped, stateOf(task).finished.signal]));
  const record = (task: Task, result: RequirementOutcome): void => {
    const state = stateOf(task);
    if (state.finished.signal.aborted) return;
    state.outcome = state.outcome === undefined ? result : combine(state.outcome, result);
    state.tasksLeft--;
    if (state.tasksLeft > 0 && result.report.status !== "failed") return;

    state.finished.abort();
    const outcome = judged(state.outcome);
    if (outcome.report.notRun === true) return;
    onEnd(outcome);
    if (failsRun(outcome.report)) bail?.abort();
  };

  const hasCompany = tasks.length > 1;
  const disturbed = new Map<Task, RequirementOutcome>();
  const failed: Task[] = [];
  const runTask = async (task: Task): Promise<void> => {
    const result = await attempt(task);
    if (hasCompany && isDisturbed(result)) return void disturbed.set(task, result);
    if (hasCompany && repeatsFailures && result.report.status === "failed") failed.push(task);
    record(task, result);
  };
  const handles = handleLimit(prepared.subject, settings.maxHandles);
  const admission = new Admission({ checks: executor.concurrency, handles });
  // Known failures go first, so that the failures which they cover are recognized at once.
  const { known = [], rest = [] } = Object.groupBy(tasks, ({ requirement }) =>
    Object.hasOwn(knownFailures, requirement.id) ? "known" : "rest",
  );
  for (const phase of [known, rest])
    await Promise.all(phase.map((task) => admission.run(task.requirement, () => runTask(task))));

  const repeats = new Repeats(settings.timeoutMs);
  for (const [task, first] of disturbed)
    record(task, await repeats.judge(first, () => attempt(task)));
  // In the order of the report, so that the failures which it shows are the ones repeated.
  for (const { id } of groupFailures(reports()).flatMap(({ first, others }) => [
    first,
    ...others,
  ])) {
    const task = failed.find(({ requirement }) => requirement.id === id);
    if (task === undefined) continue;
    const state = stateOf(task);
    state.outcome &&= await repeats.judge(state.outcome, () => execute(task, signal));
  }
  return reports();
}
