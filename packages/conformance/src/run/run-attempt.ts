/** Runs one check in stores of its own, and records what happened. */

import { aborted } from "node:util";
import { causeChain } from "@engenho/sdk/internal";
import { leaveMarker } from "../checks/leave-marker.ts";
import { throughHandle } from "../checks/through-handle.ts";
import type { CheckSettings } from "../stores/check-settings.ts";
import { lineage } from "../stores/history/call-history.ts";
import { findLeaks } from "../stores/leaks/find-leaks.ts";
import { forgetHandles } from "../stores/leaks/handle-tracker.ts";
import {
  createScope,
  type RequirementScope,
  runInScope,
} from "../stores/leaks/requirement-scope.ts";
import { OpenStores } from "../stores/open-stores.ts";
import { CallLog } from "../stores/timing/call-log.ts";
import { settleUnlessIdle, timedOut } from "../stores/timing/deadline.ts";
import { type Attempt, stoppedAttempt } from "../verdict/attempt.ts";
import { deriveSeed } from "./derive-seed.ts";
import { comparisonLog, logComparison } from "./explain/audit.ts";
import { explain, replaysEnded } from "./explain/explain.ts";
import { unlessOvertaken } from "./explain/overtaken.ts";
import {
  blameStream,
  closingFindings,
  excuseFor,
  type Finding,
  isWrongAnswer,
  leakFinding,
  strayFinding,
  timeoutFinding,
} from "./findings.ts";
import type { PreparedSubject } from "./prepare/prepare-subject.ts";
import { addFinding, type CheckRecord, runCheck } from "./run-check.ts";
import type { Task } from "./schedule.ts";
import { withTrace } from "./trace/with-trace.ts";

/** How long each `close` and `cleanup` may hang after a run is stopped. */
const cancelTimeoutMs = 10_000;

/**
 * Runs the check, then closes and removes its stores, also if the signal aborts. Never rejects
 * because of the subject. Leaks and uncaught errors are found only while `trackHandles` and
 * `captureStrayErrors` are active.
 */
export async function runAttempt(
  prepared: PreparedSubject,
  task: Task,
  run: CheckSettings,
  signal: AbortSignal,
): Promise<Attempt> {
  await replaysEnded(run);
  if (signal.aborted) return stoppedAttempt;
  const { requirement, isConfirmation = false } = task;
  const { timeoutMs } = run;
  const seed = deriveSeed(run.seed, requirement.id);
  const settings = { ...run, seed, keep: run.keep === true && !isConfirmation };
  const scope = createScope(requirement.id, settings);
  const calls = new CallLog();
  scope.history = calls.history;
  scope.waived = task.waived;
  scope.isSmoke = run.isSmoke;
  const log = comparisonLog();
  if (log !== undefined) calls.history.records = [];
  const stores = new OpenStores(prepared.subject, settings, { calls, throughHandle, leaveMarker });
  const record: CheckRecord = {
    findings: [],
    notes: new Set(),
    sizeNotes: new Set(),
    calls,
    isOver: false,
  };
  scope.keepFailure = (error) => {
    if (isWrongAnswer(error, calls)) record.wrongAnswer = { error };
  };

  const started = performance.now();
  const ending = await runInScope(scope, () => {
    const cancelled = aborted(signal, scope).then(() => "cancelled" as const);
    const checking = runCheck(prepared, task, settings, stores, record);
    return settleUnlessIdle(Promise.race([checking, cancelled]), timeoutMs, scope);
  });
  const durationMs = Math.round(performance.now() - started);
  record.isOver = true;
  const { lastFault } = calls.history;
  if (ending === "cancelled") {
    const notes = await cancel(stores, scope, Math.min(timeoutMs, cancelTimeoutMs));
    return { ...stoppedAttempt, notes, lastFault };
  }

  const { findings } = record;
  if (ending === timedOut) addFinding(record, timeoutFinding(scope, calls));
  const hasHungCall = ending === timedOut && calls.pending(timeoutMs / 2) !== undefined;
  const failedStores = findings.flatMap(({ at }) => lineage(at?.store));
  const keptStores = settings.keep ? stores.keep(failedStores.map((each) => each.directory)) : [];

  const lastActive = calls.history.position;
  scope.progress = 0;
  const closing = await runInScope(scope, () => stores.close(timeoutMs));
  // A `close` that waits for a hung call is not a second failure.
  const later = hasHungCall ? [] : closingFindings(closing, scope);
  const { wrongError, notes, lostEvent } = calls.history.judgements;
  if (wrongError !== undefined && findings.every(({ excuse }) => excuse !== undefined)) {
    const at = calls.history.positionOf(causeChain(wrongError));
    findings.push({ failureKind: "assertion", message: wrongError.message, at });
  }
  // A check that timed out may still be running, so its handles are not leaks.
  const leaks = ending === timedOut ? [] : await findLeaks(scope, () => stores.openFiles());
  // An uncaught error comes first: it would end the process, and often causes the rest.
  later.unshift(...scope.strayErrors.map(strayFinding));
  later.push(...leaks.map(leakFinding));
  scope.ended = true;
  forgetHandles(scope);
  if (findings.length === 0) findings.push(...later.splice(0, 1));

  // What a backend has left open, such as a transaction, can block the hook.
  const hasLeftOver = leaks.length + scope.strayErrors.length + closing.problems.length > 0;
  const hasServerStalled = closing.isCleanupLate && !hasLeftOver;
  if (log !== undefined) logComparison(log, prepared, requirement.id, calls.history.records ?? []);
  const target = { prepared, settings: run, id: requirement.id };
  for (const [index, each] of isConfirmation ? [] : findings.entries()) {
    const explained = await explain(each, (each.at ?? lastActive).store, target, signal);
    findings[index] = { ...each, trace: { ...each.trace, ...explained } };
  }
  const problems = findings
    .map((each): Finding => ({ ...each, excuse: excuseFor(each, calls, hasServerStalled) }))
    .map((each) => unlessOvertaken(each, (each.at ?? lastActive).store, prepared, requirement))
    .map((each) => (lostEvent === undefined ? each : blameStream(each, lostEvent, requirement)))
    .map((each) => withTrace(each, stores));
  const consequences = later.map((each) => withTrace(each, stores));
  const [message] = await stores.remove();
  if (message !== undefined && problems.length === 0)
    problems.push({ failureKind: "error", origin: "error", message });
  if (problems.length === 0) runInScope(scope, () => scope.afterRemoval?.());
  return {
    problems,
    consequences,
    leftOut: record.leftOut,
    notes: [...record.notes, ...notes.values()],
    sizeNotes: [...record.sizeNotes],
    warnings: [...notes.values()],
    keptStores,
    lastFault,
    seed,
    durationMs,
  };
}

/**
 * Closes and removes the stores of a check that is still running. Returns what could not be
 * cleaned up. The scope stays open, so that it absorbs the errors which the check now runs into.
 */
async function cancel(
  stores: OpenStores,
  scope: RequirementScope,
  timeoutMs: number,
): Promise<string[]> {
  await stores.stopOpening(timeoutMs);
  const { problems, late } = await runInScope(scope, () => stores.close(timeoutMs));
  forgetHandles(scope);
  return [...new Set([...problems, ...late, ...(await stores.remove())])];
}
