/**
 * Limits the checks, handles and hooks that a run has at once. A check reserves all of its handles
 * before it starts. So it never waits halfway, where a wait could deadlock, use up a timeout or
 * move a crash point.
 */

import type { Requirement } from "../requirements/requirement.ts";
import { CannotRunError } from "../subject/cannot-run-error.ts";
import type { Subject } from "../subject/subject.ts";

/** At five connections each, this leaves a fifth of PostgreSQL's default 100 to other clients. */
export const defaultMaxHandles: number = 16;

/** What the largest check that cannot work with fewer needs. */
export const leastMaxHandles: number = 6;

/** More checks than this would only wait for the CPU, and use up their time limits. */
const mostChecks = 32;
const leastChecks = 8;

/** A share of the run's capacity. */
interface Share {
  readonly checks: number;
  readonly handles: number;
}

/** The limit for a subject, given the `maxHandles` option. */
export function handleLimit(subject: Subject, option: number | undefined): number {
  const maxHandles = option ?? subject.maxHandles;
  // A subject with `steps` has local files, and its crash images cannot be postponed.
  if (maxHandles === undefined) return subject.steps === true ? Infinity : defaultMaxHandles;
  if (maxHandles >= leastMaxHandles) return maxHandles;
  throw new CannotRunError(
    `a limit of ${maxHandles} handles is too low for some checks: allow at least ${leastMaxHandles}`,
  );
}

/** How many checks run at once by default. The long ones need about four handles each. */
export function concurrencyFor(subjects: readonly Subject[], option: number | undefined): number {
  const handles = Math.min(
    ...subjects.map((each) => option ?? each.maxHandles ?? defaultMaxHandles),
  );
  return Math.min(mostChecks, Math.max(leastChecks, Math.floor(handles / 4)));
}

/** How many handles a requirement's check may have at once under this limit. */
export function grantedHandles({ handles, isBroad }: Requirement, limit: number): number {
  if (limit === Infinity) return Infinity;
  return Math.min(limit, handles ?? (isBroad === true ? 3 : 2));
}

/** Starts checks in the order of their arrival, each as soon as its share is free. */
export class Admission {
  readonly #capacity: Share;
  readonly #running = new Set<Share>();
  readonly #waiting = new Map<Share, () => void>();

  constructor(capacity: Share) {
    this.#capacity = capacity;
  }

  /** If the signal aborts first, `check` is called at once and must open nothing. */
  async run<T>(requirement: Requirement, signal: AbortSignal, check: () => Promise<T>): Promise<T> {
    const share = this.#shareOf(requirement);
    await new Promise<void>((start) => {
      if (signal.aborted) return start();
      signal.addEventListener("abort", () => start());
      this.#waiting.set(share, start);
      this.#admit();
    });
    try {
      return await check();
    } finally {
      this.#waiting.delete(share);
      this.#running.delete(share);
      this.#admit();
    }
  }

  #shareOf(requirement: Requirement): Share {
    const { checks, handles } = this.#capacity;
    // More than the capacity, which only an idle run admits.
    if (requirement.runsAlone === true) return { checks: Infinity, handles };
    // A concurrency of 1 is a promise to subjects whose stores affect one another.
    const isAside = checks > 1 && requirement.cost === "sleeping";
    return { checks: isAside ? 0 : 1, handles: grantedHandles(requirement, handles) };
  }

  #admit(): void {
    for (const [share, start] of this.#waiting) {
      if (!this.#fits(share)) return;
      this.#waiting.delete(share);
      this.#running.add(share);
      start();
    }
  }

  #fits(share: Share): boolean {
    const hasRoomFor = (what: keyof Share): boolean =>
      [...this.#running, share].reduce((sum, each) => sum + each[what], 0) <= this.#capacity[what];
    return this.#running.size === 0 || (hasRoomFor("checks") && hasRoomFor("handles"));
  }
}
