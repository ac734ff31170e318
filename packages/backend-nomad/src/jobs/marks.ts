/** What the backend adds to the jobs that it registers, and how it reads those additions. */

import type { ResourceRef } from "@engenho/sdk";
import { type Constraint, type Job, specOf, type StoreScope } from "./job.ts";

/** Keys in a job's `meta`. Changing any of them restarts the job's tasks. */
export const metaKeys = {
  /** The name of the store that owns the job. */
  store: "engenho_store",
  /**
   * Written by earlier releases: the compressed envelope. It shows the file to a token that may
   * only list jobs, so a change of the file drops it, as does a delete.
   */
  legacyEnvelope: "engenho_envelope",
  /**
   * On a finished batch job that was registered as stopped so that it does not run again: the
   * version with that meaning.
   */
  finished: "engenho_finished",
  /**
   * Written by earlier releases. It is carried over, because removing it would restart the tasks.
   */
  legacyChange: "engenho_change",
} as const;

const ownMetaKeys: ReadonlySet<string> = new Set(Object.values(metaKeys));
const markTarget = "engenho";

/**
 * Identifies the apply that produced a job version. It is stored as the constraint
 * `engenho != CHANGE/VERSION`, which always holds. Nomad ignores a registration that changes only
 * the source, but a changed constraint creates a version without restarting tasks. Its full form is
 * `CHANGE/VERSION/FLAG/ENVELOPE`, without empty parts at the end.
 */
export interface Mark {
  /** Unique for each apply. */
  readonly change: string;
  /**
   * The version that the apply created. Versions that other clients derive from it inherit the mark
   * with this old number.
   */
  readonly version: number;
  /** Whether `preserveCounts` made a group's count differ from the source. */
  readonly hasOtherCounts: boolean;
  /** The sealed envelope, if it cannot be rebuilt from the source. */
  readonly envelope: string | undefined;
}

/** Returns the job's mark. Jobs of other clients and of earlier releases have none. */
export function markOf({ Constraints }: Partial<Job>): Mark | undefined {
  const text = Constraints?.findLast(isMark)?.RTarget;
  if (text === undefined) return undefined;
  const [change = "", version, flag, envelope] = text.split("/");
  return { change, version: Number(version), hasOtherCounts: flag === "counts", envelope };
}

/** Returns the job with this mark in place of any other, or with no mark. */
export function withMark(job: Partial<Job>, mark: Mark | undefined): Partial<Job> {
  const Constraints = (job.Constraints ?? []).filter((constraint) => !isMark(constraint));
  if (mark !== undefined) {
    const parts = [mark.change, mark.version, mark.hasOtherCounts ? "counts" : "", mark.envelope];
    const RTarget = parts.join("/").replace(/\/+$/, "");
    Constraints.push({ LTarget: markTarget, Operand: "!=", RTarget });
  }
  return { ...job, Constraints };
}

function isMark({ LTarget, Operand }: Constraint): boolean {
  return LTarget === markTarget && Operand === "!=";
}

/** Returns the job with these entries in its `meta`. An undefined value removes the key. */
export function withMeta(
  job: Partial<Job>,
  entries: Readonly<Record<string, string | undefined>>,
): Partial<Job> {
  const merged = Object.entries({ ...job.Meta, ...entries });
  const Meta = Object.fromEntries(merged.filter(([, value]) => value !== undefined));
  return { ...job, Meta: Meta as Record<string, string> };
}

/** Whether the job has this store's name, even if it has been deleted. */
export function hasStoreName({ Meta }: Job, { store }: StoreScope): boolean {
  return Meta?.[metaKeys.store] === store;
}

/** Whether the job is a resource of this store. */
export function isOwn(job: Job, scope: StoreScope): boolean {
  const isDeleted = job.Stop === true && job.Meta?.[metaKeys.finished] !== String(job.Version);
  return !isDeleted && !job.ParentID && hasStoreName(job, scope);
}

/** Whether an entry of the job list, which has no version, may be a resource of this store. */
export function mayBeOwn(listed: Job, scope: StoreScope): boolean {
  const isDeleted = listed.Stop === true && listed.Meta?.[metaKeys.finished] === undefined;
  return !isDeleted && hasStoreName(listed, scope);
}

/**
 * The job in Nomad's JSON, without the backend's additions. Readers get this if no source describes
 * the job.
 */
export function jobAsJson(job: Job, ref: ResourceRef): string {
  const { Meta, ...spec } = withMark(specOf(job), undefined);
  const meta = Object.entries(Meta ?? {}).filter(([key]) => !ownMetaKeys.has(key));
  const shown = {
    ...spec,
    Namespace: ref.namespace,
    ...(meta.length > 0 && { Meta: Object.fromEntries(meta) }),
  };
  return JSON.stringify({ Job: shown }, withSortedKeys, 2);
}

/**
 * Events and reads list a job's fields in different orders, and every handle must show the same
 * bytes.
 */
function withSortedKeys(_: string, value: unknown): unknown {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)));
}
