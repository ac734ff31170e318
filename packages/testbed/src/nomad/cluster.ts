/**
 * What a cluster of Nomad servers keeps, as far as its documentation and the tests of its client module tell. No code of Nomad's
 * server was read or run for this: each behaviour names its source, where "documented" is the HTTP API's documentation, a number an
 * issue of hashicorp/nomad, "client" the module `github.com/hashicorp/nomad/api`, and "guessed" a guess.
 */

import { randomUUID } from "node:crypto";
import { EventEmitter } from "node:events";
import { type Job, specOf, type Submission } from "./job.ts";
import type { NomadReadings } from "./readings.ts";

/** One line of an event stream. */
export interface Events {
  readonly Index: number;
  readonly Events: readonly {
    readonly Topic: string;
    readonly Type: string;
    readonly Key: string;
    readonly Namespace: string;
    readonly Index: number;
    readonly Payload: unknown;
  }[];
}

/** A refusal, with its plain text. */
export class ApiError extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

/** What a registration is asked with. */
export interface Registration {
  readonly Job: Job;
  readonly Submission?: Submission | null;
  readonly EnforceIndex?: boolean;
  readonly JobModifyIndex?: number;
}

interface Kept {
  readonly job: Job & { readonly Version: number; readonly JobModifyIndex: number };
  /** By version. */
  readonly sources: ReadonlyMap<number, Submission & { readonly JobIndex: number }>;
}

/** `event_buffer_size`, by default (documented). */
const mostEvents = 100;
/** `job_max_source_size`, by default (documented). */
const mostSourceBytes = 1_000_000;
/** `job_tracked_versions`, by default (documented). */
const mostVersions = 6;

/** The state of one cluster. */
export class NomadCluster {
  readonly readings: NomadReadings;
  /** Emits `events` for what is new, and `changed` for jobs. */
  readonly news: EventEmitter = new EventEmitter().setMaxListeners(0);
  readonly namespaces: Set<string> = new Set(["default"]);
  readonly #jobs = new Map<string, Kept>();
  #buffer: Events[] = [];
  /** Of the last write of any kind. */
  #index = 10;
  /** Of the last write to a job, which lists and their blocking queries go by (documented). */
  jobsIndex = 10;

  constructor(readings: NomadReadings) {
    this.readings = readings;
  }

  /** The same cluster as it is now. */
  copy(): NomadCluster {
    const copy = new NomadCluster(this.readings);
    for (const name of this.namespaces) copy.namespaces.add(name);
    for (const [key, kept] of this.#jobs) copy.#jobs.set(key, kept);
    copy.#buffer = [...this.#buffer];
    copy.#index = this.#index;
    copy.jobsIndex = this.jobsIndex;
    return copy;
  }

  /** Events are in the server's memory only (9565). */
  restarted(): void {
    this.#buffer = [];
  }

  job(namespace: string, id: string): Kept["job"] {
    const kept = this.#jobs.get(keyOf(namespace, id));
    if (kept === undefined) throw new ApiError(404, "job not found"); // Client and 3658.
    return kept.job;
  }

  /** `*` is all namespaces (documented). */
  jobs(namespace: string): readonly Job[] {
    const all = [...this.#jobs.values()].map(({ job }) => job);
    return all.filter((job) => namespace === "*" || job.Namespace === namespace);
  }

  source(namespace: string, id: string, version: number): unknown {
    const source = this.#jobs.get(keyOf(namespace, id))?.sources.get(version);
    if (source === undefined) throw new ApiError(404, "job source not found"); // Client.
    return { ...source, JobID: id, Namespace: namespace, Version: version };
  }

  register(asked: Registration, queryNamespace: string, event = "JobRegistered"): unknown {
    // The job's own counts before that of the query (9893).
    const namespace = asked.Job.Namespace ?? queryNamespace;
    const { UI, ...withoutUi } = asked.Job;
    const job = {
      ...(this.readings.ui !== "dropped" && UI !== undefined ? asked.Job : withoutUi),
      Namespace: namespace,
    } as Job;
    this.#validate(job, namespace);
    const key = keyOf(namespace, job.ID);
    const present = this.#jobs.get(key);
    if (asked.EnforceIndex === true) this.#enforce(asked.JobModifyIndex ?? 0, present?.job);
    const compared = (each: Job): string =>
      specOf(this.readings.ui === "versioned" ? each : { ...each, UI: undefined });
    if (present !== undefined && compared(present.job) === compared(job)) {
      // Equal specifications make no new version (28519); that the source stays the old one is guessed.
      return this.#answer(present.job.JobModifyIndex);
    }
    const index = ++this.#index;
    const Version = present === undefined ? 0 : present.job.Version + 1;
    const kept = {
      ...job,
      Version,
      // In nanoseconds (client).
      SubmitTime: Date.now() * 1e6,
      Status: job.Stop === true ? "dead" : "pending",
      CreateIndex: present?.job.CreateIndex ?? index,
      ModifyIndex: index,
      JobModifyIndex: index,
    };
    const sources = new Map(
      [...(present?.sources ?? [])].filter(([version]) => version > Version - mostVersions),
    );
    const { Submission: source } = asked;
    // Larger ones are dropped without an error (documented).
    if (source && Buffer.byteLength(source.Source) <= mostSourceBytes)
      sources.set(Version, { ...source, JobIndex: index });
    this.#jobs.set(key, { job: kept, sources });
    this.jobsIndex = index;
    this.#tell(index, event, { Job: kept });
    if (this.readings.emitsStatus) this.setStatus(namespace, job.ID, kept.Status);
    return this.#answer(index);
  }

  /** There is no precondition, and a job that is not there is no error (documented; 2326). */
  deregister(namespace: string, id: string, isPurge: boolean): unknown {
    const key = keyOf(namespace, id);
    const present = this.#jobs.get(key);
    if (present === undefined) return this.#answer(0);
    const stopped = { Job: { ...present.job, Stop: true } };
    if (!isPurge) return this.register(stopped, namespace, "JobDeregistered");
    this.#purge(key, present.job);
    return this.#answer(this.jobsIndex);
  }

  /** `PUT /v1/system/gc`: removes jobs that are dead, finished batch jobs too (documented). */
  collect(): void {
    for (const [key, { job }] of this.#jobs) if (job.Status === "dead") this.#purge(key, job);
  }

  /** A job's status changes without a new version (17810). */
  setStatus(namespace: string, id: string, Status: string): void {
    const { job, sources } = this.#jobs.get(keyOf(namespace, id)) ?? {};
    if (job === undefined || sources === undefined) throw new ApiError(404, "job not found");
    this.jobsIndex = ++this.#index;
    const changed = { ...job, Status, ModifyIndex: this.#index };
    this.#jobs.set(keyOf(namespace, id), { job: changed, sources });
    if (this.readings.emitsStatus) this.#tell(this.#index, "EvaluationUpdated", { Job: changed });
    else this.news.emit("changed");
  }

  /** What the server still has; where that begins later than asked for, nothing says so (documented). */
  backlog(from: number): readonly Events[] {
    const nearest = this.#buffer.findLastIndex(({ Index }) => Index <= from);
    const next = this.readings.repeatsIndex ? Math.max(nearest, 0) : nearest + 1;
    return this.#buffer.slice(next);
  }

  #validate({ ID, TaskGroups }: Job, namespace: string): void {
    if (typeof ID !== "string" || ID === "") throw new ApiError(400, "Missing job ID");
    if (/[ \0]/.test(ID)) throw new ApiError(400, "Job ID contains a space or a null character"); // 9020.
    if (!TaskGroups?.length) throw new ApiError(400, "Missing job task groups");
    // The words are guessed.
    if (!this.namespaces.has(namespace))
      throw new ApiError(400, `job "${ID}" is in nonexistent namespace "${namespace}"`);
  }

  /** The beginning of the text is the client's `RegisterEnforceIndexErrPrefix`; the status is guessed. */
  #enforce(index: number, present: Kept["job"] | undefined): void {
    const isNone =
      present === undefined || (present.Stop === true && this.readings.createsOverStopped);
    if (index === 0 ? isNone : present?.JobModifyIndex === index) return;
    const found = present === undefined ? "no job" : `the job at ${present.JobModifyIndex}`;
    throw new ApiError(500, `Enforcing job modify index ${index}: there is ${found}`);
  }

  #purge(key: string, job: Job): void {
    this.#jobs.delete(key);
    this.jobsIndex = ++this.#index;
    if (this.readings.purgeEvent !== "none")
      this.#tell(this.#index, this.readings.purgeEvent, { Job: job, Deleted: true }); // 27614.
    else this.news.emit("changed");
  }

  /** Each change of a job is evaluated, and evaluations take their room in the buffer (guessed: one for each). */
  #tell(
    index: number,
    type: string,
    payload: { readonly Job: Job; readonly Deleted?: true },
  ): void {
    const { ID, Namespace } = payload.Job;
    const event = { Key: ID, Namespace: Namespace ?? "default" };
    const emit = (Index: number, Topic: string, Type: string, Payload: unknown): void => {
      const events = { Index, Events: [{ Topic, Type, ...event, Index, Payload }] };
      this.#buffer.push(events);
      if (this.#buffer.length > mostEvents) this.#buffer.shift();
      this.news.emit("events", events);
    };
    emit(index, "Job", type, payload);
    emit(++this.#index, "Evaluation", "EvaluationUpdated", { Evaluation: { JobID: ID } });
    this.news.emit("changed");
  }

  #answer(JobModifyIndex: number): unknown {
    const evaluation = { EvalID: randomUUID(), EvalCreateIndex: this.#index };
    return { ...evaluation, JobModifyIndex, Warnings: "" };
  }
}

function keyOf(namespace: string, id: string): string {
  return JSON.stringify([namespace, id]);
}
