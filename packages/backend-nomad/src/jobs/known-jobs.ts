/** What readers were shown of each job, so that a change is told once and a missing one is found. */

import { BackendError, type Revision } from "@engenho/sdk";
import { type Job, namespaceOf } from "./job.ts";

/** The last that was shown of one job, the store's or not. */
export interface KnownJob {
  /** Of the write: events up to here are repetitions. */
  readonly index: number;
  /** Undefined where only a list has told of it, and after its end. */
  readonly version: number | undefined;
  readonly createIndex: number | undefined;
  /** What readers see; undefined if they see nothing. */
  readonly revision: Revision | undefined;
}

/** Of so many writes the revision is remembered, for those who wait for their own. */
const mostWrites = 10_000;

/** Of one handle. */
export class KnownJobs {
  readonly #jobs = new Map<string, KnownJob>();
  /** By job and index. */
  readonly #writes = new Map<string, Revision>();
  /** Readers were shown the state at this index: a job that is not known was not there then. */
  #floor = 0;
  #moved = Promise.withResolvers<void>();
  #isClosed = false;

  get(job: Pick<Job, "ID" | "Namespace">): KnownJob | undefined {
    return this.#jobs.get(keyOf(job));
  }

  set(job: Pick<Job, "ID" | "Namespace">, known: KnownJob): void {
    this.#jobs.set(keyOf(job), known);
    if (known.revision === undefined) return;
    this.#writes.set(`${known.index} ${keyOf(job)}`, known.revision);
    const [oldest] = this.#writes.keys();
    if (this.#writes.size > mostWrites && oldest !== undefined) this.#writes.delete(oldest);
  }

  /** The revision that a write at this index has made, also if it was replaced since. */
  writtenAt(job: Pick<Job, "ID" | "Namespace">, index: number): Revision | undefined {
    return this.#writes.get(`${index} ${keyOf(job)}`);
  }

  /** @param listIndex Of the list whose jobs are set next. */
  reset(listIndex: number): void {
    this.#jobs.clear();
    this.#floor = listIndex;
  }

  /** Whether readers were shown this write, or a later state of its job: the job may be collected by now. */
  hasPassed(job: Pick<Job, "ID" | "Namespace">, index: number): boolean {
    return (this.get(job)?.index ?? this.#floor) >= index;
  }

  /** Whether readers were shown everything in a list, and nothing else. If so, forgets the jobs that are gone. */
  hasShown(jobs: readonly Job[], listIndex: number): boolean {
    if (!jobs.every((job) => this.hasPassed(job, job.JobModifyIndex))) return false;
    const listed = new Set(jobs.map(keyOf));
    const gone = [...this.#jobs].filter(
      ([key, { index }]) => !listed.has(key) && index <= listIndex,
    );
    if (gone.some(([, { revision }]) => revision !== undefined)) return false;
    for (const [key, { index }] of gone) {
      this.#jobs.delete(key);
      this.#floor = Math.max(this.#floor, index);
    }
    return true;
  }

  /** Has the callers that wait look again. */
  wake(): void {
    const { resolve } = this.#moved;
    this.#moved = Promise.withResolvers();
    resolve();
  }

  /** Resolves to whether this holds within that time. @throws BackendError `closed` */
  async until(holds: () => boolean, timeoutMs: number): Promise<boolean> {
    let isLate = false;
    const timer = setTimeout(() => {
      isLate = true;
      this.wake();
    }, timeoutMs);
    try {
      while (!holds()) {
        if (isLate) return false;
        const reason = "the backend was closed before the change was seen";
        if (this.#isClosed) throw new BackendError("closed", reason, { outcome: "unknown" });
        await this.#moved.promise;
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

function keyOf(job: Pick<Job, "ID" | "Namespace">): string {
  return JSON.stringify([namespaceOf(job), job.ID]);
}
