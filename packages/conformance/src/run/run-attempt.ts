/** Checks one requirement against one subject, in stores of its own. */

import { samplesOf } from "../checks/fixtures/apply-manifests.ts";
import type { RequirementReport } from "../verdict/report.ts";
import type { Requirement } from "../requirements/requirement.ts";
import { CallLog } from "../stores/timing/call-log.ts";
import type { CheckContext, Instance } from "../stores/check-context.ts";
import type { CheckSettings } from "../stores/check-settings.ts";
import {
  formatDuration,
  mostProgress,
  settleUnlessIdle,
  timedOut,
} from "../stores/timing/deadline.ts";
import { deriveSeed } from "./derive-seed.ts";
import { causeChain, errorDetails, errorLine } from "../subject/error-line.ts";
import { Findings } from "./findings.ts";
import { forgetHandles } from "../stores/leaks/handle-tracker.ts";
import { excerpt } from "./trace/excerpt.ts";
import { historyLines } from "./trace/history-lines.ts";
import { lowFileLimit } from "../stores/leaks/open-files.ts";
import { type Closing, OpenStores } from "../stores/open-stores.ts";
import { describeRequirement, notRun, type RequirementOutcome } from "./outcome.ts";
import type { PreparedSubject } from "./prepare/prepare-subject.ts";
import {
  createScope,
  type RequirementScope,
  runInScope,
} from "../stores/leaks/requirement-scope.ts";
import { NotApplicableSignal, SkipSignal } from "../stores/skip-signal.ts";
import { grantedHandles, handleLimit } from "./admission.ts";
import { hasOwnStores } from "../checks/own-stores.ts";
import { findLeaks } from "../stores/leaks/find-leaks.ts";
import { originOf } from "./failure-origin.ts";

/** How long each `close` and `cleanup` may hang after a run is stopped. */
const cancelTimeoutMs = 10_000;

const cancelled: unique symbol = Symbol("cancelled");

/**
 * Runs the check, then closes and removes its stores, also if the signal aborts. Never rejects
 * because of the subject. Leaks and uncaught errors are found only while `trackHandles` and
 * `captureStrayErrors` are active.
 */
export async function checkRequirement(
  prepared: PreparedSubject,
  requirement: Requirement,
  settings: CheckSettings,
  signal?: AbortSignal,
): Promise<RequirementOutcome> {
  const { timeoutMs, measureSlowness } = settings;
  const seed = deriveSeed(settings.seed, requirement.id);
  const scope = createScope(requirement.id, settings);
  const calls = new CallLog();
  scope.history = calls.history;
  const stores = new OpenStores(prepared.subject, seed, calls);
  const checked = new Findings();
  const check = async (): Promise<void> => {
    try {
      const instance = hasOwnStores(requirement.check) ? undefined : await stores.openFresh();
      const handles = grantedHandles(
        requirement,
        handleLimit(prepared.subject, settings.maxHandles),
      );
      const own = { ...settings, seed, handles };
      await requirement.check(createContext(prepared, instance, stores, own, checked));
    } catch (error) {
      checked.addError(error, calls.timeouts, measureSlowness);
      checked.failedAt = calls.history.positionOf(causeChain(error));
      const entries = checked.failedAt.store?.entries ?? [];
      const hasNotOpened =
        entries.length === 1 && entries[0]?.name === "open" && entries[0].isRejected;
      if (hasNotOpened) checked.attribution = { ...checked.attribution, inSetUp: true };
    }
  };

  const started = performance.now();
  const ending = await runInScope(scope, () =>
    settleUnlessIdle(unlessAborted(check(), signal), timeoutMs, scope),
  );
  const durationMs = Math.round(performance.now() - started);
  if (ending === cancelled) {
    const problems = await cancel(stores, scope, Math.min(timeoutMs, cancelTimeoutMs));
    const outcome = notRun(requirement);
    return problems.length === 0
      ? outcome
      : { ...outcome, report: { ...outcome.report, notes: problems } };
  }

  // A check that timed out keeps running, and then only complains about its closed stores.
  const findings = ending === timedOut ? new Findings() : checked;
  if (ending === timedOut && scope.progress > mostProgress + (scope.excused ?? 0)) {
    findings.add("timeout", [
      `stopped after ${mostProgress} responses and events: the store produces them endlessly`,
    ]);
  } else if (ending === timedOut) {
    findings.addTimeouts("timeout", [timeoutLine(timeoutMs, calls)], () =>
      measureSlowness(timeoutMs),
    );
  }
  if (ending === timedOut) findings.failedAt = calls.history.position;
  const hasHungCall = ending === timedOut && calls.pending(timeoutMs / 2) !== undefined;

  scope.progress = 0;
  const closing = await runInScope(scope, () => stores.close(timeoutMs));
  // A `close` that waits for a hung call is not a second failure.
  if (!hasHungCall) {
    findings.addTimeouts("close", closing.late, measureSlowness);
    findings.add("close", closing.problems);
  }
  findings.addJudgements(calls.history, requirement.profile === "external");
  // A check that timed out may still be running, so its handles are not leaks.
  if (ending !== timedOut) {
    const leaks = await findLeaks(scope, () => stores.openFiles());
    findings.add(
      "leak",
      leaks.map((leak) => `leaked ${leak}: still there after close()`),
      leaks[0],
    );
  }
  findStrayErrors(scope, findings);
  scope.ended = true;
  forgetHandles(scope);
  findings.inconclusive ??= lowFileLimit(findings.problems.join("\n"));
  const message = stores.withoutPaths(findings.inconclusive ?? findings.summary());
  const traced = traceCalls(findings, stores);
  const removal = await stores.remove();
  if (findings.problems.length === 0) findings.add("error", removal);

  const warnings = [...calls.history.judgements.notes.values()];
  const report: RequirementReport = {
    ...describeRequirement(requirement),
    durationMs,
    ...resultOf(findings, message || findings.summary(), seed),
    ...traced,
    ...(warnings.length > 0 && { warnings }),
    ...(findings.notes.size > 0 && { notes: [...findings.notes] }),
  };
  const details = findings.details.length === 0 ? undefined : findings.details.join("\n");
  return {
    report,
    details,
    failures: findings.kinds,
    disturbance: disturbanceOf(findings, calls, closing),
  };
}

function disturbanceOf(findings: Findings, calls: CallLog, closing: Closing): string | undefined {
  const starvedMs = findings.starvedMs(calls.starved);
  if (starvedMs !== undefined)
    return `a hook or another check blocked the process for ${formatDuration(starvedMs)}`;
  // What a backend has left open, such as a transaction, can block the hook.
  const hasLeftOver = findings.kinds.some((kind) => kind === "leak" || kind === "stray");
  if (hasLeftOver || closing.problems.length > 0) return undefined;
  // The hook uses neither the backend nor the relay.
  if (findings.ranOutOfTime && closing.isCleanupLate)
    return "the server did not answer the subject's own hook either";
  return undefined;
}

/**
 * The calls that led to a failure or an inconclusive timeout: an excerpt for the report, and all of
 * them for the details.
 */
function traceCalls(
  findings: Findings,
  stores: OpenStores,
): Pick<RequirementReport, "calls" | "callCount"> {
  const { failedAt, problems, inconclusive } = findings;
  if (failedAt === undefined || (problems.length === 0 && inconclusive === undefined)) return {};
  const lines = historyLines(failedAt);
  // A store that was only opened has nothing to show.
  if (lines.every(({ entry, outcome }) => entry.name === "open" && outcome === "resolved"))
    return {};
  const calls = excerpt(lines, inconclusive ?? findings.summary());
  if (calls.length < lines.length) {
    findings.details.push(["All calls:", ...lines.map(({ text }) => text)].join("\n"));
  }
  return {
    callCount: lines.reduce((sum, { count }) => sum + count, 0),
    calls: calls.map((call) => ({ ...call, text: stores.withoutPaths(call.text) })),
  };
}

async function unlessAborted(
  work: Promise<void>,
  signal: AbortSignal | undefined,
): Promise<void | typeof cancelled> {
  const aborted = Promise.withResolvers<typeof cancelled>();
  const onAbort = (): void => aborted.resolve(cancelled);
  if (signal?.aborted === true) onAbort();
  signal?.addEventListener("abort", onAbort);
  try {
    return await Promise.race([work, aborted.promise]);
  } finally {
    signal?.removeEventListener("abort", onAbort);
  }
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

function timeoutLine(timeoutMs: number, calls: CallLog): string {
  const line = `timed out after ${formatDuration(timeoutMs)} without progress`;
  const pending = calls.pending(timeoutMs / 2);
  if (pending !== undefined) return `${line}: ${pending}`;
  const settled = calls.settled();
  if (settled === undefined) return line;
  return `${line}, after ${settled}`;
}

function createContext(
  prepared: PreparedSubject,
  first: Instance | undefined,
  stores: OpenStores,
  { seed, full, lives, handles }: CheckSettings & { readonly handles: number },
  findings: Findings,
): CheckContext {
  const instance = (): Instance => {
    if (first === undefined) throw new Error("a check with its own stores has no first store");
    return first;
  };
  const context: CheckContext = {
    get backend() {
      return instance().backend;
    },
    reopen: () => instance().reopen(),
    openAnew: () => instance().openAnew(),
    openAgain: () => instance().openAgain(),
    crash: () => instance().crash(),
    cutPower: () => instance().cutPower(),
    left: (...args) => instance().left(...args),
    killed: (script) => instance().killed(script),
    outside: () => instance().outside(),
    disconnect: async () => instance().disconnect?.(),
    compact: async () => instance().compact?.(),
    fail: () => instance().fail(),
    damage: (way, ref) => instance().damage(way, ref),
    outdate: () => instance().outdate(),
    discard: () => instance().discard(),
    capabilities: prepared.capabilities,
    samples: samplesOf(prepared),
    seed,
    full,
    lives,
    handles,
    subject: prepared.subject,
    hasSteps: prepared.subject.steps === true,
    openAnother: (onStep) => stores.openFresh(onStep),
    openRelayed: (onStep) => stores.openRelayed(onStep),
    prepareRelayed: () => stores.prepareRelayed(),
    openRelated: () => stores.openRelated(),
    openMissing: () => stores.openMissing(),
    // Both are recorded before throwing, so that a check which catches the signal cannot pass.
    skip: (reason) => {
      findings.skipped = reason;
      throw new SkipSignal(reason);
    },
    notApplicable: (reason) => {
      findings.notApplicable = reason;
      throw new NotApplicableSignal(reason);
    },
    note: (text) => void findings.notes.add(text),
  };
  // Checks copy their context, which reads every enumerable member.
  return Object.defineProperty(context, "backend", { enumerable: first !== undefined });
}

function findStrayErrors(scope: RequirementScope, findings: Findings): void {
  for (const error of scope.strayErrors) {
    findings.add("stray", [`uncaught error: ${errorLine(error)}`], originOf(error));
    findings.details.push(errorDetails(error));
  }
}

type Result = Pick<RequirementReport, "status"> & Partial<RequirementReport>;

function resultOf(findings: Findings, message: string, seed: number): Result {
  // Problems that follow an inconclusive timeout come from closing stores under a running check.
  if (findings.inconclusive !== undefined) return { status: "skipped", notJudged: true, message };
  const [failureKind] = findings.kinds;
  if (failureKind !== undefined) {
    return {
      status: "failed",
      message,
      failureKind,
      ...findings.attribution,
      ...findings.trace,
      seed,
    };
  }
  if (findings.skipped !== undefined) return { status: "skipped", message: findings.skipped };
  if (findings.notApplicable !== undefined) {
    return { status: "skipped", notApplicable: true, message: findings.notApplicable };
  }
  return { status: "passed" };
}
