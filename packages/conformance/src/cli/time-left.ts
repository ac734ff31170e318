/** Estimates the rest of a subject's run from its pace so far. */

import type { Requirement } from "../requirements/requirement.ts";
import type { Task } from "../run/schedule.ts";
import { type CheckSettings, isQuick } from "../stores/check-settings.ts";
import type { Check } from "../stores/context.ts";

/** A slow check, or one scenario of a stress requirement, takes as long as this many short ones. */
const longWork = 10;
const longWorkIfQuick = 5;

/** The first checks are no measure of the pace, and a short run needs no estimate. */
const leastElapsedMs = 20_000;
const leastShare = 0.1;

/** All times are in milliseconds since the start of the run. */
export class TimeLeft {
  readonly #isQuick: boolean;
  /** The time for which each stress requirement runs, or 0 if its work is fixed. */
  readonly #budgetMs: number;
  readonly #workLeft: Map<Requirement, number>;
  readonly #allWork: number;
  readonly #startedAt = new Map<Task, number>();
  #budgetEndsAt: number | undefined;

  constructor(requirements: readonly Requirement[], settings: CheckSettings) {
    this.#isQuick = isQuick(settings.size);
    const hasBudget = !this.#isQuick && requirements.some(({ isBroad }) => isBroad);
    this.#budgetMs = hasBudget ? 1_000 * (settings.stressSeconds ?? 0) : 0;
    this.#workLeft = new Map(
      requirements.map((each) => [each, this.#workOf({ requirement: each })]),
    );
    this.#allWork = this.#sumLeft();
  }

  start(task: Task, now: number): void {
    if (this.#hasBudget(task.requirement)) this.#budgetEndsAt = now + this.#budgetMs;
    else this.#startedAt.set(task, now);
  }

  end(task: Task): void {
    this.#startedAt.delete(task);
    const left = this.#workLeft.get(task.requirement) ?? 0;
    this.#workLeft.set(task.requirement, Math.max(0, left - this.#workOf(task)));
  }

  /** Drops the parts of a finished requirement that its failure has cancelled. */
  finish(id: string): void {
    for (const each of this.#workLeft.keys()) if (each.id === id) this.#workLeft.delete(each);
  }

  /** Returns undefined if it is too early to tell, or nothing is left. */
  estimate(now: number): number | undefined {
    const left = this.#sumLeft();
    const done = this.#allWork - left;
    if (now < leastElapsedMs || done < leastShare * this.#allWork) return undefined;
    if (this.#workLeft.size === 0) return undefined;
    const atThisPace = left === 0 ? 0 : (now * left) / done;
    // The checks that end a run are its longest, so the average says little about them.
    const oldestMs = now - Math.min(now, ...this.#startedAt.values());
    const budgetMs = this.#budgetEndsAt === undefined ? this.#budgetMs : this.#budgetEndsAt - now;
    return Math.max(atThisPace, oldestMs / 2) + Math.max(0, budgetMs);
  }

  #workOf({ requirement, part }: Task): number {
    if (this.#hasBudget(requirement)) return 0;
    if (requirement.cost !== "slow" && requirement.isBroad !== true) return 1;
    if (this.#isQuick) return longWorkIfQuick;
    const { parts = 1 }: Check = requirement.check;
    return part === undefined ? parts * longWork : longWork;
  }

  #hasBudget({ isBroad }: Requirement): boolean {
    return isBroad === true && this.#budgetMs > 0;
  }

  #sumLeft(): number {
    return [...this.#workLeft.values()].reduce((sum, each) => sum + each, 0);
  }
}
