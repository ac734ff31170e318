/** Registers and stops jobs: each request says at which index the job is to be, so that no other client's write is lost. */

import {
  BackendError,
  type Expected,
  ForeignObjectError,
  type ResourceRef,
  type StoredEntry,
} from "@engenho/sdk";
import type { ApiClient } from "../api/api-client.ts";
import { apiError, isMismatch, isWithoutNamespace, parseAnswer } from "../api/api-error.ts";
import type { JobSources } from "./job-sources.ts";
import type { KnownJobs } from "./known-jobs.ts";
import { isOwn, type Job, markedJob, namespaceOf, revisionOf, type StorePlace } from "./job.ts";

/** Where a job is. */
export type JobPlace = Pick<Job, "ID" | "Namespace">;

/** What a writer needs to know. */
export interface JobWriterParts extends StorePlace {
  readonly client: ApiClient;
  readonly adopt: boolean;
  readonly createNamespaces: boolean;
}

/** A registration that has happened. */
export interface WrittenJob {
  readonly job: JobPlace;
  readonly index: number;
  /** Whether the store had the job before. */
  readonly replaced: boolean;
}

/** How often a write is tried again because others were faster. */
const mostAttempts = 16;

/** Writes jobs of one store. */
export class JobWriter {
  readonly #parts: JobWriterParts;
  readonly #sources: JobSources;
  readonly #known: KnownJobs;

  constructor(parts: JobWriterParts, sources: JobSources, known: KnownJobs) {
    this.#parts = parts;
    this.#sources = sources;
    this.#known = known;
  }

  /** @throws BackendError `invalid_reference` for a namespace that the store does not look at. */
  placeOf({ name, namespace = "" }: ResourceRef): JobPlace {
    const { only, prefix } = this.#parts;
    if (only === undefined || namespace === only)
      return { ID: name, Namespace: prefix + namespace };
    const reason = `the store looks at the namespace ${only} only`;
    throw new BackendError("invalid_reference", reason, { field: "namespace" });
  }

  /** The job as it is; undefined if there is none. */
  get(place: JobPlace, signal?: AbortSignal): Promise<Job | undefined> {
    const path = `job/${encodeURIComponent(place.ID)}`;
    return this.#parts.client.find({ path, query: { namespace: namespaceOf(place) }, signal });
  }

  /** @param change A text that no other write has. */
  async put(entry: StoredEntry, expected: Expected, change: string): Promise<WrittenJob> {
    const { job, source, envelope } = await this.#sources.draft(entry);
    const place = this.placeOf(entry.ref);
    this.#sources.remember(change, source);
    let isInMeta = false;
    for (let attempt = 1; ; attempt++) {
      const present = await this.#toReplace(place, expected, attempt);
      const marks = { store: this.#parts.store, change, isInMeta };
      const answer = await this.#register(markedJob(job, marks, envelope), present.index, source);
      if (typeof answer === "number" && answer !== present.index)
        return { job: place, index: answer, replaced: present.isOwn };
      if (answer === present.index && isInMeta) throw ignored("a change of the job's meta");
      // To this server the job is what it was, and the source is another.
      if (typeof answer === "number") isInMeta = true;
      else if (attempt >= mostAttempts || !(await this.#isWorthAnother(answer.text, place)))
        throw apiError(answer.status, answer.text, "unknown");
    }
  }

  /** Resolves to nothing if there was no such job. A purge would take no precondition: Nomad collects what is stopped by itself. */
  async stop(ref: ResourceRef, expected: Expected): Promise<WrittenJob | undefined> {
    const place = this.placeOf(ref);
    for (let attempt = 1; ; attempt++) {
      const present = await this.#find(place, expected);
      if (present === undefined || !isOwn(present, this.#parts)) return undefined;
      const answer = await this.#register({ ...present, Stop: true }, present.JobModifyIndex);
      if (answer === present.JobModifyIndex) throw ignored("a registration that stops the job");
      if (typeof answer === "number") return { job: place, index: answer, replaced: true };
      if (attempt >= mostAttempts || !isMismatch(answer.text))
        throw apiError(answer.status, answer.text, "unknown");
    }
  }

  /** At first that is what readers were shown, which Nomad compares with what it has; 0 stands for no job. */
  async #toReplace(
    place: JobPlace,
    expected: Expected,
    attempt: number,
  ): Promise<{ readonly index: number; readonly isOwn: boolean }> {
    const known = this.#known.get(place);
    if (attempt === 1 && expected !== undefined && expected === (known?.revision ?? "absent")) {
      if (known === undefined) return { index: 0, isOwn: false };
      if (known.revision !== undefined) return { index: known.index, isOwn: true };
    }
    const job = await this.#find(place, expected);
    const isThere = job !== undefined && isOwn(job, this.#parts);
    return { index: job?.JobModifyIndex ?? 0, isOwn: isThere };
  }

  /**
   * What a write is to replace; also a stopped job, whose index counts as well.
   *
   * @throws BackendError `conflict` where something else than expected is there.
   */
  async #find(place: JobPlace, expected: Expected): Promise<Job | undefined> {
    const job = await this.get(place);
    const isThere = job !== undefined && isOwn(job, this.#parts);
    if (job !== undefined && job.Stop !== true && !isThere && !this.#parts.adopt) {
      const what = `the job ${place.ID} is there and not this store's`;
      throw new ForeignObjectError(`${what}: adopt: true takes it over`);
    }
    if (expected !== undefined && expected !== (isThere ? revisionOf(job) : "absent"))
      throw new BackendError("conflict", "the job has changed meanwhile");
    return job;
  }

  /** Resolves to the index of the job's registration, or to the server's refusal. */
  async #register(
    job: Partial<Job>,
    JobModifyIndex: number,
    source?: object,
  ): Promise<number | { readonly status: number; readonly text: string }> {
    const { status, text } = await this.#parts.client.ask({
      method: "POST",
      path: "jobs",
      // Some versions go by the one, some by the other.
      query: { namespace: namespaceOf(job) },
      body: { Job: job, Submission: source, EnforceIndex: true, JobModifyIndex },
    });
    if (status !== 200) return { status, text };
    return (parseAnswer(text, "unknown") as Pick<Job, "JobModifyIndex">).JobModifyIndex;
  }

  /** Whether a refused apply can do better now: it had met something else, or its namespace is made. */
  async #isWorthAnother(text: string, place: JobPlace): Promise<boolean> {
    if (isMismatch(text)) return true;
    if (!isWithoutNamespace(text) || !this.#parts.createNamespaces) return false;
    const body = { Name: namespaceOf(place) };
    const answer = await this.#parts.client.ask({ method: "POST", path: "namespace", body });
    if (answer.status !== 200) throw apiError(answer.status, answer.text, "none");
    return true;
  }
}

/** For a server on which an assumption of this backend does not hold. */
function ignored(what: string): BackendError {
  const reason = `this Nomad ignores ${what}: please report that, with its version`;
  return new BackendError("unsupported", reason, { outcome: "none" });
}
