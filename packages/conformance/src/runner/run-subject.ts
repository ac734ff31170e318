/** Runs the selected requirements against one subject, several at a time. */

import { summarizeProfiles } from "../report/summarize-profiles.ts";
import { failsRun } from "../report/provisional.ts";
import type { RequirementReport, SubjectReport } from "../report/report.ts";
import { whyNotApplicable } from "../requirements/applicability.ts";
import type { Requirement } from "../requirements/requirement.ts";
import type { LifeSettings } from "./check-settings.ts";
import { waitUntil } from "./timing/deadline.ts";
import type { Executor } from "./executor.ts";
import { Admission, handleLimit } from "./admission.ts";
import { missingHooks } from "./subject/missing-hooks.ts";
import { openFileGaps } from "./leaks/open-files.ts";
import { applyKnownFailures, combine, notRun, type RequirementOutcome } from "./results/outcome.ts";
import type { PreparedSubject } from "./subject/prepare-subject.ts";
import { schedule, type Task } from "./schedule.ts";

/** A progress event of a run. */
export type RunEvent =
  | {
      /** The requirements of a subject are about to run. */
      readonly type: "subject-start";
      /** The subject's name. */
      readonly subject: string;
      /** The number of requirements to check. */
      readonly count: number;
      /** The number of other selected requirements, which do not apply. */
      readonly notApplicable: number;
      /** Why each of those does not apply, by id. */
      readonly notApplicableReasons?: Readonly<Record<string, string>>;
    }
  | {
      /** A requirement has finished. Events come in order of completion. */
      readonly type: "requirement-end";
      /** The subject's name. */
      readonly subject: string;
      /** The result. */
      readonly outcome: RequirementOutcome;
    }
  | {
      /** All requirements of a subject have finished, or the run was stopped. */
      readonly type: "subject-end";
      /** The subject's name. */
      readonly subject: string;
      /** The subject's part of the report. */
      readonly report: SubjectReport;
    };

export interface SubjectRun {
  /** The selected requirements, including those that do not apply. */
  readonly selected: readonly Requirement[];
  /** The whole suite, which `knownFailures` may name. */
  readonly suite: readonly Requirement[];
  readonly lives: LifeSettings;
  readonly maxHandles: number | undefined;
  readonly executor: Executor;
  /** Stops the run. Requirements that have not finished are reported as not run. */
  readonly signal: AbortSignal;
  /** Whether the run stops at its first failure. */
  readonly bail: boolean;
  /** Called for each failure that makes the subject not conformant. */
  readonly onFailure: () => void;
  readonly observe: (event: RunEvent) => void;
  /** Errors that belong to no requirement. The caller adds to it during the run. */
  readonly errors: string[];
}

/** The requirements that apply, given the backend's capabilities and the subject's hooks. */
export function applicable(
  requirements: readonly Requirement[],
  { capabilities, subject }: PreparedSubject,
): readonly Requirement[] {
  return requirements.filter(({ appliesTo }) => appliesTo?.(capabilities, subject) ?? true);
}

/** One line for each `knownFailures` entry that can never be checked. */
export function staleKnownFailures(
  prepared: PreparedSubject,
  suite: readonly Requirement[],
): string[] {
  const applying = applicable(suite, prepared);
  return Object.keys(prepared.subject.knownFailures ?? {}).flatMap((id) => {
    const isListed = (requirement: Requirement): boolean => requirement.id === id;
    if (applying.some(isListed)) return [];
    const why = suite.some(isListed)
      ? "does not apply to a backend with these capabilities"
      : "is not a requirement";
    return [`knownFailures lists ${id}, which ${why}: remove it`];
  });
}

/** Returns the subject's report, with the results in suite order. */
export async function runSubject(
  prepared: PreparedSubject,
  run: SubjectRun,
): Promise<SubjectReport> {
  const { errors, observe, selected } = run;
  const { name } = prepared.subject;
  const started = performance.now();
  errors.push(...staleKnownFailures(prepared, run.suite));
  const chosen = applicable(selected, prepared);
  const unmet = selected.flatMap((each) => {
    const reason = whyNotApplicable(each, prepared.capabilities, prepared.subject);
    return reason === undefined ? [] : [[each.id, reason] as const];
  });
  observe({
    type: "subject-start",
    subject: name,
    count: chosen.length,
    notApplicable: selected.length - chosen.length,
    ...(unmet.length > 0 && { notApplicableReasons: Object.fromEntries(unmet) }),
  });
  const reports = await runTasks(prepared, chosen, run);
  // Give uncaught errors from the last requirement time to surface.
  await waitUntil(() => true, 0);
  errors.push(...run.executor.takeErrors());

  const requirements = reports.filter(({ notApplicable }) => notApplicable !== true);
  const reasons = reports
    .filter(({ notApplicable }) => notApplicable === true)
    .map(({ id, message = "" }) => [id, message] as const);
  const hooks = missingHooks(prepared, selected);
  const report: SubjectReport = {
    name,
    backend: prepared.backend,
    capabilities: prepared.capabilities,
    profiles: summarizeProfiles(requirements, errors.length > 0, selected),
    requirements,
    notApplicable: selected.length - requirements.length,
    ...(reasons.length > 0 && { notApplicableReasons: Object.fromEntries(reasons) }),
    ...(hooks.length > 0 && { missingHooks: hooks.map(({ hook }) => hook) }),
    notJudged: [
      ...hooks.map(({ hook, untested }) => `${untested} (the subject has no ${hook})`),
      ...openFileGaps(),
    ],
    errors: [...errors],
    durationMs: Math.round(performance.now() - started),
  };
  observe({ type: "subject-end", subject: name, report });
  return report;
}

/** The progress of one requirement, whose scenarios may be separate tasks. */
interface Progress {
  tasksLeft: number;
  outcome: RequirementOutcome | undefined;
  /** Aborted once the result is final, to cancel the remaining scenarios. */
  readonly finished: AbortController;
}

async function runTasks(
  prepared: PreparedSubject,
  requirements: readonly Requirement[],
  { executor, lives, maxHandles, bail, signal, observe, onFailure }: SubjectRun,
): Promise<RequirementReport[]> {
  const tasks = schedule(requirements, lives, { split: executor.splitsScenarios, bail });
  const states = new Map<Requirement, Progress>();
  for (const [requirement, own] of Map.groupBy(tasks, (task) => task.requirement)) {
    const finished = new AbortController();
    states.set(requirement, { tasksLeft: own.length, outcome: undefined, finished });
  }

  const runTask = async (task: Task): Promise<void> => {
    const state = states.get(task.requirement) as Progress;
    const cancel = AbortSignal.any([signal, state.finished.signal]);
    const result = cancel.aborted
      ? notRun(task.requirement)
      : await executor.run(prepared, task, cancel);
    if (state.finished.signal.aborted) return;
    state.outcome = state.outcome === undefined ? result : combine(state.outcome, result);
    state.tasksLeft--;
    if (state.tasksLeft > 0 && result.report.status !== "failed") return;

    state.finished.abort();
    const outcome = applyKnownFailures(state.outcome, prepared.subject);
    state.outcome = outcome;
    if (outcome.report.notRun === true) return;
    observe({ type: "requirement-end", subject: prepared.subject.name, outcome });
    if (failsRun(outcome.report)) onFailure();
  };
  const handles = handleLimit(prepared.subject, maxHandles);
  const admission = new Admission({ checks: executor.concurrency, handles });
  await Promise.all(tasks.map((task) => admission.run(task.requirement, () => runTask(task))));
  return requirements.map((each) => (states.get(each)?.outcome ?? notRun(each)).report);
}
