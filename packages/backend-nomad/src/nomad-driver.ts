/** The driver over Nomad's HTTP API. */

import { randomUUID } from "node:crypto";
import {
  BackendError,
  type Driver,
  type Expected,
  type FeedEvent,
  type LiveState,
  type LoadedStore,
  type Position,
  type ResourceRef,
  type Revision,
  type StoreChange,
  type StoredEntry,
  type Written,
} from "@engenho/sdk";
import type { ApiClient } from "./api/api-client.ts";
import { apiError, notNomad, parseAnswer } from "./api/api-error.ts";
import { JobSources, type Shown } from "./jobs/job-sources.ts";
import { type Job, isOwn, namespaceOf, referenceOf, type StorePlace } from "./jobs/job.ts";
import { JobWriter } from "./jobs/job-writer.ts";
import { KnownJobs } from "./jobs/known-jobs.ts";
import { liveState, type Summary } from "./jobs/live-state.ts";

/** What a driver needs to know. */
export interface NomadDriverParts extends StorePlace {
  readonly client: ApiClient;
  readonly adopt: boolean;
  readonly createNamespaces: boolean;
  readonly timeoutMs: number;
}

/** A line of the event stream; a heartbeat has no events. */
interface Events {
  readonly Events?: readonly {
    readonly Type: string;
    readonly Index: number;
    readonly Payload: { readonly Job: Job };
  }[];
}

type Gap = FeedEvent & { readonly type: "gap" };

/** What a list shows and the event stream has not told after as long will never come: it was lost, or is never told. */
const lostMs = 5_000;
/** So many jobs are read at once. */
const mostReads = 32;

const missed: Gap = { type: "gap", reason: "Nomad has not told of every change" };
const restored: Gap = {
  type: "gap",
  reason: "the cluster was restored to an older state",
  isOtherHistory: true,
};

/**
 * One handle's driver. Nomad's event stream leaves out what it remembers no more and does not say so. Hence nothing goes by its
 * beginning: each job's versions must follow each other, and what a list shows must have come. Positions count what was emitted.
 */
export class NomadDriver implements Driver {
  readonly #parts: NomadDriverParts;
  readonly #sources: JobSources;
  readonly #writer: JobWriter;
  readonly #known = new KnownJobs();
  readonly #space: Readonly<Record<string, string>>;
  #position: Position = 0n;
  /** Of the newest change to any job that readers were shown. */
  #index = 0;
  /** Whether what readers see has just been loaded. */
  #isFresh = false;
  /** Ends the present connection by a gap. */
  #lose: (gap: Gap) => void = () => {};

  constructor(parts: NomadDriverParts) {
    this.#parts = parts;
    this.#sources = new JobSources(parts.client, parts);
    this.#writer = new JobWriter(parts, this.#sources, this.#known);
    this.#space = { namespace: parts.only === undefined ? "*" : parts.prefix + parts.only };
  }

  async load(signal?: AbortSignal): Promise<LoadedStore> {
    const { found: jobs, index } = await this.#list(signal);
    const found: (readonly [Job, Shown | undefined])[] = [];
    const waiting = jobs.values();
    const read = async (): Promise<void> => {
      for (const listed of waiting) found.push(await this.#read(listed, signal));
    };
    await Promise.all(Array.from({ length: mostReads }, read));
    // In one step with the position: a write that finds its job known answers with that position.
    this.#known.reset(index);
    for (const [job, shown] of found) this.#know(job, shown);
    const entries = found.flatMap(([, shown]) => (shown && "entry" in shown ? shown.entry : []));
    const damaged = found.flatMap(([, shown]) =>
      shown && "damaged" in shown ? shown.damaged : [],
    );
    this.#index = index;
    this.#isFresh = true;
    const position = ++this.#position;
    this.#known.wake();
    return { position, entries, damaged, consistent: true };
  }

  async changes(_: Position, signal: AbortSignal): Promise<AsyncIterable<FeedEvent>> {
    const isFresh = this.#isFresh;
    this.#isFresh = false;
    return this.#follow(isFresh, signal);
  }

  async put(entry: StoredEntry, expected: Expected): Promise<Written> {
    const change = randomUUID();
    return await this.#put(entry, expected, change).finally(() => this.#sources.forget(change));
  }

  async #put(entry: StoredEntry, expected: Expected, change: string): Promise<Written> {
    const { job, index, replaced } = await this.#writer.put(entry, expected, change);
    await this.#untilShown(() => this.#known.hasPassed(job, index));
    const revision = this.#known.writtenAt(job, index);
    if (revision !== undefined) {
      this.#sources.checkKept(revision);
      return { position: this.#position, replaced, revision };
    }
    const reason = "the job was registered, and others have changed it before it could be read";
    throw new BackendError("unavailable", reason, { outcome: "unknown" });
  }

  async remove(ref: ResourceRef, expected: Expected): Promise<Written> {
    const stopped = await this.#writer.stop(ref, expected);
    if (stopped === undefined) return { position: this.#position, replaced: false };
    const { job, index } = stopped;
    await this.#untilShown(() => this.#known.hasPassed(job, index));
    return { position: this.#position, replaced: true };
  }

  async sync(signal: AbortSignal): Promise<Position> {
    const before = this.#index;
    const { found: jobs, index } = await this.#list(signal);
    if (index < before) this.#lose(restored);
    else await this.#untilShown(() => this.#known.hasShown(jobs, index));
    this.#index = Math.max(this.#index, index);
    return this.#position;
  }

  async live(ref: ResourceRef, signal: AbortSignal): Promise<Omit<LiveState, "ref"> | undefined> {
    const place = this.#writer.placeOf(ref);
    const job = await this.#writer.get(place, signal);
    if (job === undefined || !isOwn(job, this.#parts)) return undefined;
    const path = `job/${encodeURIComponent(job.ID)}/summary`;
    const query = { namespace: namespaceOf(job) };
    return liveState(job, await this.#parts.client.find<Summary>({ path, query, signal }));
  }

  async check(entry: StoredEntry): Promise<void> {
    this.#writer.placeOf(entry.ref);
    await this.#sources.draft(entry);
  }

  async close(): Promise<void> {
    this.#known.close();
    this.#parts.client.close();
  }

  diagnostics(): Readonly<Record<string, unknown>> {
    return { address: this.#parts.client.host };
  }

  async *#follow(isFresh: boolean, signal: AbortSignal): AsyncGenerator<FeedEvent, void> {
    if (!isFresh) {
      const { index } = await this.#list(signal);
      if (index !== this.#index) {
        yield index < this.#index ? restored : missed;
        return;
      }
    }
    const from = this.#index;
    const ending = new AbortController();
    let gap: Gap | undefined;
    this.#lose = (lost) => {
      gap ??= lost;
      ending.abort();
    };
    const both = AbortSignal.any([signal, ending.signal]);
    const query = { ...this.#space, topic: "Job", index: String(from) };
    let isProven = false;
    for await (const line of this.#parts.client.lines({ path: "event/stream", query }, both)) {
      const { Events = [] } = parseAnswer(line, "none") as Events;
      for (const event of Events) {
        const changes = event.Index > from ? await this.#changesOf(event, signal) : [];
        if (changes === "missed") {
          yield missed;
          return;
        }
        this.#index = Math.max(this.#index, event.Index);
        const position = ++this.#position;
        this.#known.wake();
        yield { type: "changes", position, changes };
      }
      if (gap !== undefined) break;
      // From the first line on the stream stands: what it has not told by then it had forgotten. Later ones find what is never told.
      if (!isProven || Events.length === 0) this.sync(both).catch(() => {});
      isProven = true;
    }
    if (gap !== undefined && !signal.aborted) yield gap;
  }

  async #changesOf(
    { Type, Index, Payload: { Job: job } }: NonNullable<Events["Events"]>[number],
    signal: AbortSignal,
  ): Promise<readonly StoreChange[] | "missed"> {
    const known = this.#known.get(job);
    if (!this.#isSeen(job) || Index <= (known?.index ?? 0)) return [];
    const ref = referenceOf(job, this.#parts);
    const removal: readonly StoreChange[] =
      known?.revision === undefined ? [] : [{ type: "remove", ref }];
    if (Type === "JobDeregistered" || Type === "JobBatchDeregistered") {
      const none = { version: undefined, createIndex: undefined, revision: undefined };
      this.#known.set(job, { index: Index, ...none });
      return removal;
    }
    // Its status has changed, or whatever else is no registration.
    if (job.JobModifyIndex <= (known?.index ?? 0)) return [];
    const isSame = known?.createIndex === undefined || known.createIndex === job.CreateIndex;
    const next = !isSame || known === undefined ? 0 : (known.version ?? Infinity) + 1;
    if (job.Version > next) return "missed";
    const shown = isOwn(job, this.#parts) ? await this.#shown(job, signal) : undefined;
    if (shown === "gone") return "missed";
    this.#know(job, shown);
    if (shown === undefined) return removal;
    const before = isSame ? [] : removal;
    return "entry" in shown
      ? [...before, { type: "put", entry: shown.entry }]
      : [...before, { type: "damage", damaged: shown.damaged }];
  }

  /** A job that changes while it is read is read again: left out, it would look deleted. */
  async #read(listed: Job, signal?: AbortSignal): Promise<readonly [Job, Shown | undefined]> {
    for (;;) {
      const job = isOwn(listed, this.#parts) ? await this.#writer.get(listed, signal) : undefined;
      const shown = job && isOwn(job, this.#parts) ? await this.#shown(job, signal) : undefined;
      if (shown !== "gone") return [job ?? listed, shown];
    }
  }

  /** What readers see of this version; `gone` if it is no longer the newest, and Nomad has forgotten its source or never had one. */
  async #shown(job: Job, signal?: AbortSignal): Promise<Shown | "gone"> {
    const source = await this.#sources.find(job, signal);
    if (source === undefined) {
      const present = await this.#writer.get(job, signal);
      if (present?.JobModifyIndex !== job.JobModifyIndex) return "gone";
    }
    return this.#sources.show(job, source);
  }

  #know(job: Job, shown: Shown | undefined): void {
    const revision = shown && ("entry" in shown ? shown.entry.revision : ("damaged" as Revision));
    const { Version: version, CreateIndex: createIndex, JobModifyIndex: index } = job;
    this.#known.set(job, { index, version, createIndex, revision });
  }

  async #list(
    signal?: AbortSignal,
  ): Promise<{ readonly found: readonly Job[]; readonly index: number }> {
    const query = { ...this.#space, meta: "true" };
    const { status, text, index } = await this.#parts.client.ask({ path: "jobs", query, signal });
    if (status === 404) throw notNomad("none");
    if (status !== 200) throw apiError(status, text, "none");
    const found = parseAnswer(text, "none") as readonly Job[] | null;
    return { found: (found ?? []).filter((job) => this.#isSeen(job)), index };
  }

  /** Not what Nomad has made of periodic and parameterized jobs. */
  #isSeen(job: Job): boolean {
    return !job.ParentID && namespaceOf(job).startsWith(this.#parts.prefix);
  }

  /** Resolves once readers were shown this; what does not come is loaded anew. */
  async #untilShown(holds: () => boolean): Promise<void> {
    if (await this.#known.until(holds, lostMs)) return;
    this.#lose(missed);
    if (await this.#known.until(holds, this.#parts.timeoutMs)) return;
    const late = `Nomad has not told of the change within ${lostMs + this.#parts.timeoutMs} ms`;
    throw new BackendError("timeout", late);
  }
}
