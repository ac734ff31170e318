/**
 * The last state of each job that was passed to readers. It is used to skip repeated events and to
 * detect missing ones.
 */

import { BackendError, type Revision } from "@engenho/sdk";
import { type Job, type JobKey, keyOf } from "./job.ts";

/** The last known state of one job, which may belong to another client. */
export interface KnownJob {
  /** The index of its last write. Events up to this index are repeats. */
  readonly index: number;
  /** Undefined if the job was only seen in a list, or has been deregistered. */
  readonly version: number | undefined;
  readonly createIndex: number | undefined;
  /** The revision that readers see. Undefined if the job is not a resource of the store. */
  readonly revision: Revision | undefined;
}

/** How many past writes keep their revision, for callers that are waiting for their own write. */
const maxRememberedWrites = 10_000;

/** The jobs that one handle knows. */
export class KnownJobs {
  readonly #jobs = new Map<string, KnownJob>();
  /** Revisions by index and job. */
  readonly #writes = new Map<string, Revision>();
  /** The index of the last full load. A job that is not known did not exist at this index. */
  #floor = 0;
  #changed = Promise.withResolvers<void>();
  #isClosed = false;

  get(job: JobKey): KnownJob | undefined {
    return this.#jobs.get(keyOf(job));
  }

  set(job: JobKey, known: KnownJob): void {
    this.#jobs.set(keyOf(job), known);
    if (known.revision === undefined) return;
    this.#writes.set(`${known.index} ${keyOf(job)}`, known.revision);
    const [oldest] = this.#writes.keys();
    if (this.#writes.size > maxRememberedWrites && oldest !== undefined)
      this.#writes.delete(oldest);
  }

  /** The revision that the write at this index produced, even if the job has changed since. */
  writtenAt(job: JobKey, index: number): Revision | undefined {
    return this.#writes.get(`${index} ${keyOf(job)}`);
  }

  /** Forgets all jobs. The caller then sets those of the list that has this index. */
  reset(listIndex: number): void {
    this.#jobs.clear();
    this.#floor = listIndex;
  }

  /**
   * Whether readers have seen this write or a later state of its job, which may have been purged
   * since.
   */
  hasPassed(job: JobKey, index: number): boolean {
    return (this.get(job)?.index ?? this.#floor) >= index;
  }

  /**
   * Whether readers have seen every job in the list, and see no resource that it lacks. If so,
   * forgets purged jobs.
   */
  hasCaughtUp(jobs: readonly Job[], listIndex: number): boolean {
    if (!jobs.every((job) => this.hasPassed(job, job.JobModifyIndex))) return false;
    const listed = new Set(jobs.map(keyOf));
    const purged = [...this.#jobs].filter(
      ([key, { index }]) => !listed.has(key) && index <= listIndex,
    );
    if (purged.some(([, { revision }]) => revision !== undefined)) return false;
    for (const [key, { index }] of purged) {
      this.#jobs.delete(key);
      this.#floor = Math.max(this.#floor, index);
    }
    return true;
  }

  /** Makes the callers of {@link until} check their conditions again. */
  wake(): void {
    const { resolve } = this.#changed;
    this.#changed = Promise.withResolvers();
    resolve();
  }

  /**
   * Resolves to true once the condition holds, or to false after the timeout.
   *
   * @throws BackendError `closed`
   */
  async until(condition: () => boolean, timeoutMs: number): Promise<boolean> {
    let hasTimedOut = false;
    const timer = setTimeout(() => {
      hasTimedOut = true;
      this.wake();
    }, timeoutMs);
    try {
      while (!condition()) {
        if (hasTimedOut) return false;
        const reason = "the backend was closed before the change was confirmed";
        if (this.#isClosed) throw new BackendError("closed", reason, { outcome: "unknown" });
        await this.#changed.promise;
      }
      return true;
    } finally {
      clearTimeout(timer);
    }
  }

  close(): void {
    this.#isClosed = true;
    this.wake();
  }
}
