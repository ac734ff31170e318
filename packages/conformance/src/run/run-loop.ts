/** Admits, attempts and repeats one subject's checks, for the command, `runSuite` and vitest. */

import type { Requirement } from "../requirements/requirement.ts";
import { nextTurn } from "../stores/timing/next-turn.ts";
import {
  type Attempt,
  failuresIn,
  hasExcuse,
  inOrder,
  type Problem,
  stoppedAttempt,
} from "../verdict/attempt.ts";
import { causeOf, type Failure, formsOf, suspectsOf } from "../verdict/causes.ts";
import { judge } from "../verdict/judge.ts";
import { failsRun, type RequirementOutcome } from "../verdict/outcome.ts";
import { Admission, handleLimit } from "./admission.ts";
import { describeRequirement } from "./describe-requirement.ts";
import type { Executor } from "./executor.ts";
import { ObstacleMonitor } from "./obstacles/obstacle-monitor.ts";
import type { PreparedSubject } from "./prepare/prepare-subject.ts";
import { safeOutcome } from "./safe-outcome.ts";
import { schedule, split, type Task } from "./schedule.ts";
import { ServerMonitor } from "./server-monitor.ts";

export interface LoopOptions {
  readonly executor: Executor;
  /** The whole suite, which failures and known failures may name. */
  readonly suite: readonly Requirement[];
  /** Stops the checks. Those that have not finished are reported as not run. */
  readonly signal: AbortSignal;
  readonly knownFailures: Readonly<Record<string, string>>;
  /** Those of the known failures that may also pass. */
  readonly knownFlaky: readonly string[];
  /** The requirements that `--skip` leaves out. */
  readonly skipped?: readonly string[] | undefined;
}

/** The state of one requirement that has been started. */
interface Progress {
  readonly attempts: Attempt[];
  readonly tasks: Promise<void>[];
  /** Cancels the other parts after a failure. */
  readonly failed: AbortController;
}

/** Runs each requirement when its result is first needed, and only once. */
export class RunLoop {
  readonly #prepared: PreparedSubject;
  readonly #requirements: readonly Requirement[];
  readonly #options: LoopOptions;
  readonly #reasons: ReadonlyMap<string, string>;
  readonly #admission: Admission;
  readonly #server: ServerMonitor;
  readonly #obstacles: ObstacleMonitor;
  readonly #progress = new Map<Requirement, Progress>();
  /** Causes that also fail alone. One bug can fail dozens of checks. */
  readonly #confirmed = new Set<string>();
  /** The time left for repeats that do not pass. If a store hangs, each takes a whole timeout. */
  readonly #budgetsMs: { excuses: number; confirmations: number };

  /** @param requirements The selected requirements that apply. */
  constructor(
    prepared: PreparedSubject,
    requirements: readonly Requirement[],
    options: LoopOptions,
  ) {
    this.#prepared = prepared;
    this.#requirements = requirements;
    this.#options = options;
    this.#reasons = new Map(Object.entries(options.knownFailures));
    const handles = handleLimit(prepared.subject, options.executor.settings.maxHandles);
    this.#admission = new Admission({ checks: options.executor.concurrency, handles });
    const { timeoutMs } = options.executor.settings;
    this.#server = new ServerMonitor(prepared.subject, prepared.server, timeoutMs);
    this.#obstacles = new ObstacleMonitor(prepared.subject, options.executor.settings);
    // Repeats run alone, so unsuccessful ones of each kind share a budget that keeps the run short.
    const budgetMs = 2 * timeoutMs;
    this.#budgetsMs = { excuses: budgetMs, confirmations: budgetMs };
  }

  /** Set if the checks were stopped because the subject's server has gone or is in the way. */
  get error(): string | undefined {
    return this.#server.error ?? (this.#obstacles.stopped.reason as string | undefined);
  }

  /** Queues those of these requirements that have not been started. */
  start(requirements: readonly Requirement[]): void {
    const fresh = requirements.filter((each) => !this.#progress.has(each));
    const tasks = schedule(fresh.flatMap((each) => this.#tasksOf(each)));
    // Other failures wait for the listed requirements, so those go first.
    for (const task of tasks.toSorted((a, b) => Number(a.continues) - Number(b.continues))) {
      const progress = this.#progress.get(task.requirement) ?? {
        attempts: [],
        tasks: [],
        failed: new AbortController(),
      };
      this.#progress.set(task.requirement, progress);
      progress.tasks.push(this.#runTask(task, progress));
    }
  }

  /** Judges a requirement, once every check that could make its failures known ones has ended. */
  async outcome(requirement: Requirement): Promise<RequirementOutcome> {
    const outcome = await this.#judge(requirement);
    // A failure that the run accepts, such as that of a SHOULD, is no reason to stop it.
    if (!failsRun(outcome.report) && !this.#obstacles.stopped.aborted) return safeOutcome(outcome);
    await this.#obstacles.removeRefusals(await this.#attemptsOf(requirement));
    return safeOutcome(await this.#judge(requirement));
  }

  async #judge(requirement: Requirement): Promise<RequirementOutcome> {
    const { suite, executor, knownFlaky: flaky, skipped } = this.#options;
    const reasons = this.#reasons;
    const failures: Failure[] = [];
    const needed = new Set([requirement]);
    for (const next of needed) {
      const own = await this.#failuresOf(next);
      failures.push(...own);
      if (own.length === 0 || reasons.size === 0) continue;
      const ids = new Set([...reasons.keys(), ...own.flatMap((each) => suspectsOf(each, suite))]);
      for (const each of this.#requirements) if (ids.has(each.id)) needed.add(each);
    }
    const accepted = {
      reasons,
      flaky,
      skipped,
      failures,
      suite,
      isQuick: executor.settings.size === "quick",
    };
    return judge(describeRequirement(requirement), await this.#attemptsOf(requirement), accepted);
  }

  /** Finds out whether a failure also occurs alone. That sets `passedAlone`, and no status. */
  async confirm(requirement: Requirement, signal: AbortSignal): Promise<void> {
    const { report } = await this.#judge(requirement);
    const attempts = await this.#attemptsOf(requirement);
    const hadCompany = this.#progress.size > 1 || attempts.length > 1;
    const cause = causeOf(report);
    const hasCause = (each: Problem): boolean => causeOf({ ...requirement, ...each }) === cause;
    const first = inOrder(attempts).find(({ problems }) => problems.some(hasCause));
    if (report.status !== "failed" || !hadCompany || this.#confirmed.has(cause)) return;
    if (first === undefined || first.isRepeat === true || hasExcuse(first)) return;
    const repeat = await this.#repeat(
      { requirement, part: first.part, isConfirmation: true },
      signal,
    );
    attempts.push(repeat);
    if (repeat.problems.length > 0) this.#confirmed.add(cause);
  }

  #tasksOf(requirement: Requirement): Task[] {
    const { executor } = this.#options;
    const hasList = this.#reasons.size > 0;
    const task = {
      requirement,
      hasKnownFailures: hasList,
      continues: hasList && !this.#reasons.has(requirement.id),
    };
    // With known failures it matters which failures are found, so the executor has no say.
    return (hasList ? task.continues : executor.splitsScenarios)
      ? split(task, executor.settings)
      : [task];
  }

  async #attemptsOf(requirement: Requirement): Promise<Attempt[]> {
    this.start([requirement]);
    const { tasks, attempts } = this.#progress.get(requirement) as Progress;
    await Promise.all(tasks);
    return attempts;
  }

  async #failuresOf(requirement: Requirement): Promise<Failure[]> {
    const problems = failuresIn(await this.#attemptsOf(requirement));
    return problems.flatMap((problem) => formsOf(describeRequirement(requirement), problem));
  }

  async #runTask(task: Task, { attempts, tasks, failed }: Progress): Promise<void> {
    // Vitest limits the number of tests at once, which holds only if each runs one part at a time.
    const previous = tasks.at(-1);
    if (previous !== undefined && !this.#options.executor.splitsScenarios) await previous;
    const signal = AbortSignal.any([this.#options.signal, failed.signal]);
    const first = await this.#admission.run(task.requirement, signal, () =>
      this.#attempt(task, signal),
    );
    attempts.push(first);
    if (hasExcuse(first)) attempts.push(await this.#repeat(task, signal));
    if (task.continues !== true && failuresIn(attempts).length > 0) failed.abort();
  }

  #repeat(task: Task, signal: AbortSignal): Promise<Attempt> {
    return this.#admission.run({ ...task.requirement, runsAlone: true }, signal, async () => {
      const purpose = task.isConfirmation === true ? "confirmations" : "excuses";
      const started = performance.now();
      const attempt = await this.#attempt(
        { ...task, isRepeat: true },
        this.#budgetsMs[purpose] > 0 ? signal : AbortSignal.abort(),
      );
      if (attempt.problems.length > 0) this.#budgetsMs[purpose] -= performance.now() - started;
      return { ...attempt, isRepeat: true };
    });
  }

  async #attempt(task: Task, stopping: AbortSignal): Promise<Attempt> {
    const signal = AbortSignal.any([stopping, this.#server.gone, this.#obstacles.stopped]);
    // The result of the check that made room for this one may stop the run.
    await nextTurn();
    const { executor, skipped = [] } = this.#options;
    const waived = [...skipped, ...this.#reasons.keys()];
    const attempt = signal.aborted
      ? stoppedAttempt
      : await this.#obstacles.run(task, signal, () =>
          executor.run(this.#prepared, { ...task, waived }, signal),
        );
    const reviewed = await this.#server.review(attempt, task.requirement, signal);
    return { ...reviewed, part: task.part };
  }
}
