/** Turns what is applied into what Nomad registers, and what Nomad keeps of it into what was applied. */

import { deflateSync, inflateSync } from "node:zlib";
import {
  type AdapterRegistry,
  BackendError,
  createAdapterRegistry,
  type DamagedEntry,
  decodeEnvelope,
  encodeEnvelope,
  referenceKey,
  type ResourceFormat,
  type ResourceRef,
  type Revision,
  type StoredEntry,
} from "@engenho/sdk";
import type { ApiClient } from "../api/api-client.ts";
import { apiError, parseAnswer } from "../api/api-error.ts";
import {
  changeOf,
  envelopeKey,
  type Job,
  namespaceOf,
  referenceOf,
  revisionOf,
  shownJob,
  type StorePlace,
} from "./job.ts";
import { nomadJson, readJob } from "./nomad-json.ts";

/** The source of a version, which Nomad keeps beside it and never evaluates. */
export interface Source {
  readonly Source: string;
  readonly Format: string;
  /** Of the registration; only answers have it. */
  readonly JobIndex?: number;
}

/** What is registered of an entry. */
export interface Draft {
  readonly job: Partial<Job>;
  readonly source: Source;
  /** The envelope as text, where it is another than the usual one around the source. */
  readonly envelope: string | undefined;
}

/** What a job is to readers. */
export type Shown = { readonly entry: StoredEntry } | { readonly damaged: DamagedEntry };

const adapters: AdapterRegistry = createAdapterRegistry([nomadJson]);
/** As Nomad calls them. */
const sourceFormats: Readonly<Record<string, string>> = { hcl: "hcl2", json: "json" };
/** No envelope of a body that an apply takes is larger. */
const maxOutputLength = 8 * 1024 * 1024;

/** Reads and writes sources of one store. */
export class JobSources {
  readonly #client: ApiClient;
  readonly #place: StorePlace;
  /** By envelope: an apply is checked before it is written. */
  readonly #drafts = new WeakMap<Uint8Array, Draft>();

  /** Of this handle's own registrations, until readers were shown them. */
  readonly #written = new Map<string, Source>();
  readonly #dropped = new Set<Revision>();
  /** The longest source that Nomad was seen to keep. */
  #longestKept = -1;

  constructor(client: ApiClient, place: StorePlace) {
    this.#client = client;
    this.#place = place;
  }

  /** @throws BackendError `invalid_manifest` for what Nomad does not take for a job of this reference. */
  async draft({ ref, envelope }: StoredEntry): Promise<Draft> {
    const known = this.#drafts.get(envelope);
    if (known !== undefined) return known;
    const { payload, format = formatOf(payload, ref) } = decodeEnvelope(envelope);
    const name = Object.hasOwn(sourceFormats, format) ? sourceFormats[format] : undefined;
    if (name === undefined)
      throw invalid(`a job is written in HCL or in Nomad's JSON, and this one in ${format}`);
    // In a restore no adapter has seen it yet, and it may be a Job of Kubernetes.
    if (format === "json") nomadJson.reference(payload);
    const text = textOf(payload);
    const job =
      format === "hcl" ? await this.#parse(text, ref) : (readJob(payload) as Partial<Job>);
    const namespace = job.Namespace || this.#place.defaultNamespace;
    if (job.ID !== ref.name || namespace !== ref.namespace)
      throw invalid("Nomad reads another ID or namespace in it than its reference says", "job.id");
    if (job.Stop) throw invalid("a stored job runs: delete it to stop it", "Job.Stop");
    if (job.ParentID) throw invalid("only Nomad makes the children of a job", "Job.ParentID");
    const isUsual = Buffer.compare(encodeEnvelope({ ref, format, payload }), envelope) === 0;
    const draft = {
      job: { ...job, Namespace: this.#place.prefix + namespace },
      source: { Source: text, Format: name },
      envelope: isUsual ? undefined : deflateSync(envelope).toString("base64"),
    };
    this.#drafts.set(envelope, draft);
    return draft;
  }

  /** To be called before a registration: its event may come before its answer. */
  remember(change: string, source: Source): void {
    this.#written.set(change, source);
  }

  /** To be called when the write is over: a refused registration has no event, and a source can have a megabyte. */
  forget(change: string): void {
    this.#written.delete(change);
  }

  /** The source of this version; undefined if there is none. */
  async find(job: Job, signal?: AbortSignal): Promise<Source | undefined> {
    const change = changeOf(job) ?? "";
    const written = this.#written.get(change);
    this.#written.delete(change);
    if (written !== undefined && bytesOf(written) <= this.#longestKept) return written;
    // Nomad drops sources without a word: those that are longer than it was told to keep.
    const query = { namespace: namespaceOf(job), version: String(job.Version) };
    const path = `job/${encodeURIComponent(job.ID)}/submission`;
    const found = await this.#client.find<Source>({ path, query, signal });
    // Versions begin anew after a purge: a later job may have had this one too.
    const kept = (found?.JobIndex ?? 0) > job.JobModifyIndex ? undefined : found;
    if (kept !== undefined) this.#longestKept = Math.max(this.#longestKept, bytesOf(kept));
    else if (written !== undefined && found === undefined) this.#dropped.add(revisionOf(job));
    return kept;
  }

  /** @throws BackendError `too_large` if Nomad has registered this, and has not kept its source. */
  checkKept(revision: Revision): void {
    if (!this.#dropped.delete(revision)) return;
    const reason = "Nomad runs the job and has dropped its source: see its job_max_source_size";
    throw new BackendError("too_large", reason, { outcome: "unknown" });
  }

  /** What readers see of a job: what was applied, or the job itself where another client has registered it without a source. */
  show(job: Job, source: Source | undefined): Shown {
    const ref = referenceOf(job, this.#place);
    const revision = revisionOf(job);
    try {
      if (source === undefined) {
        const payload = new TextEncoder().encode(shownJob(job, ref));
        return {
          entry: { ref, revision, envelope: encodeEnvelope({ ref, format: "json", payload }) },
        };
      }
      const format = source.Format === "json" ? "json" : "hcl";
      const payload = new TextEncoder().encode(source.Source);
      const own = this.#unusual(job, payload);
      if (own !== undefined) return { entry: { ref, revision, envelope: own } };
      const said = adapters.select(format).reference(payload);
      const namespace = said.namespace ?? this.#place.defaultNamespace;
      if (referenceKey({ ...said, namespace }) !== referenceKey(ref))
        throw new Error("it is of another job");
      return { entry: { ref, revision, envelope: encodeEnvelope({ ref, format, payload }) } };
    } catch (error) {
      const reason = `the source that Nomad keeps of it cannot be read: ${(error as Error).message}`;
      const where = `job ${job.ID} in namespace ${namespaceOf(job)}, version ${job.Version}`;
      const { kind, name, namespace = null } = ref;
      return { damaged: { where, reason, known: { kind, name, namespace } } };
    }
  }

  /** A client that registers the job with another source may leave the envelope of the old one. */
  #unusual({ Meta }: Job, source: Uint8Array): Uint8Array | undefined {
    const text = Meta?.[envelopeKey];
    if (text === undefined) return undefined;
    const envelope = new Uint8Array(inflateSync(Buffer.from(text, "base64"), { maxOutputLength }));
    return Buffer.compare(decodeEnvelope(envelope).payload, source) === 0 ? envelope : undefined;
  }

  async #parse(JobHCL: string, ref: ResourceRef): Promise<Partial<Job>> {
    const { status, text } = await this.#client.ask({
      method: "POST",
      path: "jobs/parse",
      query: { namespace: this.#place.prefix + ref.namespace },
      body: { JobHCL, Canonicalize: false },
    });
    if (status !== 200) throw apiError(status, text, "none");
    return parseAnswer(text, "none") as Partial<Job>;
  }
}

function bytesOf(source: Source): number {
  return Buffer.byteLength(source.Source);
}

/** What an envelope without a format has inside: HCL, unless it is a job in JSON. */
function formatOf(payload: Uint8Array, ref: ResourceRef): ResourceFormat {
  try {
    return nomadJson.reference(payload).name === ref.name ? "json" : "hcl";
  } catch {
    return "hcl";
  }
}

/** Nomad keeps a source as text. */
function textOf(payload: Uint8Array): string {
  try {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(payload);
  } catch {
    throw invalid("the body is not UTF-8");
  }
}

function invalid(reason: string, field?: string): BackendError {
  return new BackendError("invalid_manifest", reason, { field });
}
