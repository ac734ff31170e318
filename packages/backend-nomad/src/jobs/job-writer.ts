/**
 * Registers and stops jobs. Every request names the index that the job must have, so that no other
 * write is overwritten.
 */

import { BackendError, type Expected, ForeignObjectError } from "@engenho/sdk";
import type { ApiClient } from "../api/api-client.ts";
import {
  apiError,
  type ApiResponse,
  parseResponse,
  refusalOf,
  warningLines,
} from "../api/api-error.ts";
import { hasFinishedWork } from "./finished-work.ts";
import type { Draft } from "./job-drafts.ts";
import { readJob, type Source } from "./job-history.ts";
import type { JobLocks } from "./job-locks.ts";
import {
  type Job,
  jobEndpoint,
  type JobKey,
  namespaceOf,
  revisionOf,
  type StoreScope,
  withoutAddedPolicy,
} from "./job.ts";
import { hasStoreName, isOwn, markOf, metaKeys, withMark, withMeta } from "./marks.ts";
import { withCurrentCounts } from "./preserve-counts.ts";
import { unchangedLegacyEnvelope } from "./sealed-envelope.ts";

/** How a store writes. */
export interface JobWriterOptions extends StoreScope {
  readonly client: ApiClient;
  /** Undefined if locking is turned off. */
  readonly locks: JobLocks | undefined;
  readonly adopt: boolean;
  readonly createNamespaces: boolean;
  /** The description of a scratch store's namespaces, by which a user finds them. */
  readonly scratchName: string | undefined;
  readonly preserveCounts: boolean;
}

/** The job that a write is for. */
interface Target extends JobKey {
  /** Whether the caller relies on the write's condition, which is atomic only under the lock. */
  readonly needsLock: boolean;
}

/** A registration that succeeded. */
interface Registration {
  /** The job's new `JobModifyIndex`. */
  readonly index: number;
  /** What `nomad job run` would warn of, such as deprecated fields. */
  readonly warnings: readonly string[];
}

/** An apply that succeeded. */
export interface Registered extends Registration {
  /** Whether the job was a resource of the store before. */
  readonly replaced: boolean;
}

/** Nomad's response to a registration or deregistration. */
interface Reply {
  readonly JobModifyIndex: number;
  readonly Warnings?: string | null;
}

/** How often a write is attempted while other clients keep changing the job. */
const maxAttempts = 16;

/** Writes the jobs of one store. */
export class JobWriter {
  readonly #options: JobWriterOptions;

  constructor(options: JobWriterOptions) {
    this.#options = options;
  }

  /** @param change An ID that is unique to this write. */
  async put(key: Target, draft: Draft, expected: Expected, change: string): Promise<Registered> {
    for (let attempt = 1; ; attempt++) {
      // A creation skips the read: index 0 makes Nomad refuse it if any job has the ID.
      const skipsRead = attempt === 1 && expected === "absent";
      const current = skipsRead ? undefined : await this.#readExpected(key, expected);
      const job = await this.#nextVersion(draft, current, change);
      const result = await this.#register(key, job, current, draft.source);
      if ("warnings" in result)
        return { ...result, replaced: current !== undefined && isOwn(current, this.#options) };
      if (attempt === maxAttempts || !(await this.#prepareRetry(result, key, current)))
        throw refusalError(result, job);
    }
  }

  /**
   * Stops the job and returns its new index, or undefined if the store does not have it. Nomad's
   * own `DELETE` has no precondition, so the job is registered again with `Stop: true`. Nomad's
   * garbage collection removes it later.
   */
  async stop(key: Target, expected: Expected): Promise<number | undefined> {
    for (let attempt = 1; ; attempt++) {
      const current = await this.#readExpected(key, expected);
      if (current === undefined || !isOwn(current, this.#options)) return undefined;
      const stopped = withMeta(
        { ...current, Stop: true },
        {
          [metaKeys.finished]: undefined,
          [metaKeys.legacyEnvelope]: undefined,
        },
      );
      const result = await this.#register(key, stopped, current);
      if ("warnings" in result) return result.index;
      const error = apiError(result, "none");
      if (refusalOf(result) !== "index mismatch") {
        if (error.retryable) throw error;
        // A registration needs rights on the job's volumes, and must pass the validation and
        // policies of today.
        const index = await this.#deregister(key, current, "stop");
        if (index !== undefined) return index;
      }
      if (attempt === maxAttempts) throw error;
    }
  }

  /**
   * @throws BackendError `conflict` if the job belongs to another client, and may not be adopted.
   */
  async checkNotForeign(key: JobKey): Promise<void> {
    await this.#readExpected(key, undefined);
  }

  /**
   * Returns the job that a write would replace, which may be a stopped one.
   *
   * @throws BackendError `conflict` if it is not the expected one, or belongs to another client.
   */
  async #readExpected(key: JobKey, expected: Expected): Promise<Job | undefined> {
    const job = await readJob(this.#options.client, key);
    const exists = job !== undefined && isOwn(job, this.#options);
    // Another client's stopped job counts too: its owner may mean to start it again.
    const isForeign = job !== undefined && !hasStoreName(job, this.#options);
    if (isForeign && !this.#options.adopt) throw foreignJobError(job);
    if (expected !== undefined && expected !== (exists ? revisionOf(job) : "absent"))
      throw new BackendError("conflict", "the job was modified; read it again and retry");
    return job;
  }

  /** The job to register: the draft with the store's marks. */
  async #nextVersion(
    draft: Draft,
    current: Job | undefined,
    change: string,
  ): Promise<Partial<Job>> {
    const { store, preserveCounts } = this.#options;
    const live = current?.Stop !== true || isOwn(current, this.#options) ? current : undefined;
    const { job, hasOtherCounts } =
      preserveCounts && live !== undefined
        ? withCurrentCounts(draft.job, live)
        : { job: draft.job, hasOtherCounts: false };
    const version = current === undefined ? 0 : current.Version + 1;
    const mark = { change, version, hasOtherCounts, envelope: draft.envelope };
    const next = withMeta(withMark({ ...job, Stop: false }, mark), {
      [metaKeys.store]: store,
      [metaKeys.legacyEnvelope]: live && unchangedLegacyEnvelope(live, draft.given),
      [metaKeys.legacyChange]: live?.Meta?.[metaKeys.legacyChange],
      [metaKeys.finished]: undefined,
    });
    if (live === undefined || !(await hasFinishedWork(this.#options.client, live))) return next;
    if (!(await this.#changesOnlySource(next, live))) return next;
    // Nomad runs every new version of a batch job in full, unless that version is stopped.
    if (live.Status !== "dead") throw partlyFinishedError();
    return withMeta({ ...next, Stop: true }, { [metaKeys.finished]: String(version) });
  }

  /** Whether the job itself stays the same, as when a comment is edited. */
  async #changesOnlySource(next: Partial<Job>, current: Job): Promise<boolean> {
    const unmarked = withMeta(withMark({ ...next, Stop: current.Stop ?? false }, markOf(current)), {
      [metaKeys.finished]: current.Meta?.[metaKeys.finished],
    });
    const response = await this.#options.client.send({
      ...jobEndpoint(current, "plan"),
      method: "POST",
      // Nomad stores no Consul token, and would count it as a change. It ignores the Vault token.
      body: { Job: { ...unmarked, ConsulToken: null }, Diff: true },
    });
    if (response.status !== 200) throw refusalError(response, next);
    const plan = parseResponse(response.text, "none") as {
      readonly Diff: { readonly Type: string };
    };
    return plan.Diff.Type === "None";
  }

  /** Returns the response if Nomad refused the registration. */
  #register(
    key: Target,
    job: Partial<Job>,
    current: Job | undefined,
    source?: Source,
  ): Promise<Registration | ApiResponse> {
    const JobModifyIndex = current?.JobModifyIndex ?? 0;
    return this.#locked(key, async () => {
      const response = await this.#options.client.send({
        method: "POST",
        path: "jobs",
        // Some Nomad versions read the namespace from the query, others from the job.
        query: { namespace: namespaceOf(key) },
        body: {
          Job: withoutAddedPolicy(job),
          Submission: source,
          EnforceIndex: true,
          JobModifyIndex,
        },
        changesJob: true,
      });
      if (response.status !== 200) {
        const error = apiError(response, "unknown");
        if (error.outcome === "none") return response;
        throw error;
      }
      const { JobModifyIndex: index, Warnings } = parseResponse(response.text, "unknown") as Reply;
      if (index !== JobModifyIndex) return { index, warnings: warningLines(Warnings ?? "") };
      const reason = "Nomad accepted the write but did not store it: report this with its version";
      throw new BackendError("unsupported", reason, { outcome: "none" });
    });
  }

  /**
   * Removes the cause of a refusal where that is allowed. Returns whether another attempt can
   * succeed.
   */
  async #prepareRetry(refused: ApiResponse, key: Target, current?: Job): Promise<boolean> {
    const refusal = refusalOf(refused);
    if (refusal === "unknown namespace" && this.#options.createNamespaces) {
      const body = { Name: namespaceOf(key), Description: this.#options.scratchName };
      const response = await this.#options.client.send({ method: "POST", path: "namespace", body });
      if (response.status !== 200) throw apiError(response, "none");
      return true;
    }
    if (refusal === "type change" && current?.Stop === true && !isOwn(current, this.#options)) {
      // Nomad does not let even a stopped job change its type, so a deleted job would block its
      // name until garbage collection.
      await this.#deregister(key, current, "purge");
      return true;
    }
    return refusal === "index mismatch";
  }

  /**
   * Uses Nomad's own `DELETE`. Returns the new index, or undefined if the job has changed since it
   * was read.
   */
  #deregister(key: Target, job: Job, mode: "stop" | "purge"): Promise<number | undefined> {
    const { client } = this.#options;
    return this.#locked(key, async () => {
      // The request has no precondition. Under the lock, no other handle can change the job after
      // this read.
      if ((await readJob(client, job))?.JobModifyIndex !== job.JobModifyIndex) return undefined;
      const endpoint = jobEndpoint(job, undefined, { purge: String(mode === "purge") });
      const reply = await client.find<Reply>({ ...endpoint, method: "DELETE", changesJob: true });
      return reply?.JobModifyIndex;
    });
  }

  #locked<T>(key: Target, write: () => Promise<T>): Promise<T> {
    return this.#options.locks?.hold(key, key.needsLock, write) ?? write();
  }
}

function foreignJobError({ ID, Stop }: Job): ForeignObjectError {
  return new ForeignObjectError(
    `the ${Stop === true ? "stopped " : ""}job ${ID} exists and does not belong to this store; to take it over, set adopt: true (in an address: ?adopt=true)`,
  );
}

/** Nomad stores a source only with a new version, and stopping that would end the rest. */
function partlyFinishedError(): BackendError {
  const reason =
    "the file describes the batch job that is running, and storing it would run its finished allocations again; apply it once the job has finished";
  return new BackendError("conflict", reason, { outcome: "none" });
}

function refusalError(refused: ApiResponse, job: Partial<Job>): BackendError {
  if (refusalOf(refused) === "unknown region" && (job.Region || job.Multiregion)) {
    const reason = "Nomad says: No path to region; remove the job's region, or name the store's";
    return new BackendError("invalid_manifest", reason, { field: "job.region" });
  }
  const error = apiError(refused, "none");
  const hasVolumes = job.TaskGroups?.some(({ Volumes }) => Object.keys(Volumes ?? {}).length > 0);
  if (error.code !== "permission_denied" || hasVolumes !== true) return error;
  const remedy =
    "besides submit-job, the job's volumes need mount-readwrite in a host_volume rule, or csi-mount-volume";
  return new BackendError(error.code, `${error.reason}; ${remedy}`, { outcome: "none" });
}
