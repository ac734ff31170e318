/** Runs the selected requirements against one subject, several at a time. */

import type { Requirement } from "../requirements/requirement.ts";
import { waitUntil } from "../stores/timing/deadline.ts";
import { failsRun, type RequirementOutcome } from "../verdict/outcome.ts";
import type { SubjectReport } from "../verdict/report.ts";
import type { PreparedSubject } from "./prepare/prepare-subject.ts";
import { type LoopOptions, RunLoop } from "./run-loop.ts";
import { stagesOf } from "./schedule.ts";
import type { SubjectRecord } from "./subject-record.ts";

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

export interface SubjectRun extends LoopOptions {
  /** If the run stops at its first failure, that failure aborts this. */
  readonly bail: AbortController | undefined;
  /** Whether to find out if a failure also occurs alone. */
  readonly repeatsFailures: boolean;
  /** The selected requirements, including those that do not apply. */
  readonly selected: readonly Requirement[];
  readonly observe: (event: RunEvent) => void;
  readonly record: SubjectRecord;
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
  knownFailures: Readonly<Record<string, string>>,
): string[] {
  const applying = applicable(suite, prepared);
  return Object.keys(knownFailures).flatMap((id) => {
    const isListed = (requirement: Requirement): boolean => requirement.id === id;
    if (applying.some(isListed)) return [];
    const why = suite.some(isListed)
      ? "does not apply to a backend with these capabilities"
      : "is not a requirement";
    return [`knownFailures lists ${id}, which ${why}: remove it`];
  });
}

/** Checks the requirements that apply, and adds their results to the record. */
export async function runSubject(prepared: PreparedSubject, run: SubjectRun): Promise<void> {
  const { record, observe, selected } = run;
  const { name } = prepared.subject;
  record.startedMs = performance.now();
  record.errors.push(...staleKnownFailures(prepared, run.suite, run.knownFailures));
  const chosen = applicable(selected, prepared);
  observe({
    type: "subject-start",
    subject: name,
    count: chosen.length,
    notApplicable: selected.length - chosen.length,
    ...(record.unmet.size > 0 && { notApplicableReasons: Object.fromEntries(record.unmet) }),
  });
  await runAll(prepared, chosen, run);
  // Give uncaught errors from the last requirement time to surface.
  await waitUntil(() => true, 0);
  record.errors.push(...run.executor.takeErrors());
  record.endedMs = performance.now();
  observe({ type: "subject-end", subject: name, report: record.report() });
}

async function runAll(
  prepared: PreparedSubject,
  chosen: readonly Requirement[],
  run: SubjectRun,
): Promise<void> {
  const { bail, observe, record } = run;
  const signal = bail === undefined ? run.signal : AbortSignal.any([run.signal, bail.signal]);
  const loop = new RunLoop(prepared, chosen, { ...run, signal });
  const ended: { requirement: Requirement; calls: number }[] = [];
  for (const stage of stagesOf(chosen, bail !== undefined)) {
    loop.start(stage);
    const results = stage.map(async (requirement) => {
      const outcome = await loop.outcome(requirement);
      record.results.set(requirement.id, outcome.report);
      if (outcome.report.notRun !== true)
        observe({ type: "requirement-end", subject: prepared.subject.name, outcome });
      if (failsRun(outcome.report)) bail?.abort();
      return { requirement, calls: outcome.report.callCount ?? 0 };
    });
    ended.push(...(await Promise.all(results)));
  }
  // The shortest failure of each cause is the cheapest to repeat, and the one that reports show.
  for (const { requirement } of ended.toSorted((a, b) => a.calls - b.calls))
    if (run.repeatsFailures) await loop.confirm(requirement, run.signal);
  for (const each of chosen) record.results.set(each.id, (await loop.outcome(each)).report);
  record.stoppedBy = loop.error;
}
