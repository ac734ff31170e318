/** Stops a run that its server has no room for, or has refused. */

import type { CheckSettings } from "../../stores/check-settings.ts";
import { settleWithin, timedOut } from "../../stores/timing/deadline.ts";
import type { Subject } from "../../subject/subject.ts";
import { type Attempt, failuresIn, type Problem, stoppedAttempt } from "../../verdict/attempt.ts";
import type { Task } from "../schedule.ts";
import type { ProblemWithErrors } from "../findings.ts";
import { estimateBytes } from "./estimate-bytes.ts";
import { findObstacle, type Question } from "./find-obstacle.ts";

const pollMs = 1_000;

export class ObstacleMonitor {
  readonly #ask: (question: Question, signal?: AbortSignal) => Promise<string | undefined>;
  readonly #settings: CheckSettings;
  readonly #stopping = new AbortController();
  /** The running checks, with the bytes that each may write. */
  readonly #running = new Map<Promise<Attempt>, number>();
  /** Kept apart, because every field of a problem goes into the report. */
  readonly #errors = new WeakMap<Problem, ProblemWithErrors["errors"]>();
  #queue: Promise<unknown> = Promise.resolve();
  #hasLeaked = false;

  constructor(subject: Subject, settings: CheckSettings) {
    this.#ask = (question, signal) => findObstacle(subject, settings, question, signal);
    this.#settings = settings;
  }

  /** Aborts at the first obstacle, with the line for the user as its reason. */
  get stopped(): AbortSignal {
    return this.#stopping.signal;
  }

  /** Runs the check once the server has room for it. */
  async run(task: Task, signal: AbortSignal, check: () => Promise<Attempt>): Promise<Attempt> {
    const { bytes, isOngoing } = estimateBytes(task, this.#settings);
    let running = Promise.resolve(stoppedAttempt);
    // One at a time, so that two checks never count on the same room.
    await (this.#queue = this.#queue.then(async () => {
      await this.#waitForRoom(bytes, signal);
      if (signal.aborted) return;
      running = check().finally(() => this.#running.delete(running));
      this.#running.set(running, bytes);
    }));
    if (isOngoing) await this.#watchRoom(bytes, running, signal);
    const attempt = await running;
    this.#hasLeaked ||= attempt.problems.some(({ failureKind }) => failureKind === "leak");
    const problems = attempt.problems.map(({ errors, ...problem }: ProblemWithErrors) => {
      this.#errors.set(problem, errors);
      return problem;
    });
    return { ...attempt, problems };
  }

  /** Estimates are generous, so only a check that does not fit alone ends the run. */
  async #waitForRoom(ownBytes: number, signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      const others = new Map(this.#running);
      const bytes = [...others.values()].reduce((sum, each) => sum + each, ownBytes);
      const line = await this.#ask({ stage: "check", bytes }, signal);
      if (line === undefined) return;
      if (others.size === 0) return this.#stopping.abort(line);
      await Promise.race(others.keys());
    }
  }

  async #watchRoom(bytes: number, running: Promise<Attempt>, signal: AbortSignal): Promise<void> {
    while ((await settleWithin(running, pollMs)) === timedOut) {
      const line = await this.#ask({ stage: "check", bytes }, signal);
      if (line !== undefined) return this.#stopping.abort(line);
    }
  }

  /** Removes the failures that the server has caused. Their attempts then count as stopped. */
  async removeRefusals(attempts: Attempt[]): Promise<void> {
    const failures = failuresIn(attempts);
    for (const [index, attempt] of attempts.entries()) {
      const hasLeak = attempt.consequences?.some(({ failureKind }) => failureKind === "leak");
      // A backend that leaks uses up any limit by itself.
      if (this.#hasLeaked || hasLeak === true) continue;
      const problems: Problem[] = [];
      for (const each of attempt.problems)
        if (!failures.includes(each) || !(await this.#isRefusal(each))) problems.push(each);
      if (problems.length < attempt.problems.length)
        attempts[index] = { ...attempt, ...stoppedAttempt, problems };
    }
  }

  async #isRefusal(problem: Problem): Promise<boolean> {
    const errors = this.#errors.get(problem) ?? [];
    // No refusal explains why its error was left uncaught.
    if (errors.length === 0 || problem.failureKind === "stray") return false;
    const line = await this.#ask({ stage: "failure", errors });
    if (line !== undefined) this.#stopping.abort(line);
    return line !== undefined;
  }
}
