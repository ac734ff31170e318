/**
 * Calls a backend on behalf of concurrent clients, and records each call, its timing and its
 * result.
 */

import {
  type ApplyResult,
  BackendError,
  formatReference,
  type Resource,
  type ResourceRef,
  type StoreBackend,
  type WatchEvent,
  type WriteOptions,
} from "@engenho/sdk";
import { show } from "./assertions.ts";
import { Fixtures, fixturesOf } from "./fixtures/fixtures.ts";
import { keepsBytes } from "./fixtures/kind-capabilities.ts";
import { linkCall } from "./linearizability/failed-history.ts";
import type { Operation, OperationInput, OperationResult } from "./linearizability/operation.ts";
import type { SubjectManifest } from "../subject/subject.ts";
import { readSnapshot, readSnapshotEnvelope } from "./read-snapshot.ts";
import type { ObservedEvent } from "./watches/observed-watch.ts";

/** A write to make and record. */
export interface RecordedWrite {
  /** The resource to write. */
  readonly ref: ResourceRef;
  /** The manifest's value, in letters, digits and `_`. Without it, the write is a delete. */
  readonly value?: string | undefined;
  /** The precondition. Default: none. */
  readonly ifRevision?: WriteOptions["ifRevision"] | undefined;
  /** Passed to the call. */
  readonly signal?: AbortSignal | undefined;
}

/** Options of a {@link HistoryRecorder}. */
export interface RecordingOptions {
  /**
   * How to handle unexpected errors such as `unavailable`. `fails` (the default) rejects the
   * recorder's call. `told` records the outcome that the `BackendError` reports and omits failed
   * reads; use it when injecting faults.
   */
  readonly trouble?: "fails" | "told";
  /**
   * Writes and reads the manifests. Default: the subject's `manifest` inside a requirement,
   * otherwise the suite's own.
   */
  readonly manifest?: SubjectManifest;
}

/** A resource as returned by a read. Snapshots have no revisions. */
type Shown = Pick<Resource, "ref" | "body" | "format"> & Partial<Resource>;

/**
 * Records a history for {@link checkLinearizability} and {@link checkWatches}. Time is a counter
 * that advances with each call and each return.
 *
 * @example
 * const recorder = new HistoryRecorder({ trouble: "told" });
 * const ref = { kind: "ConfigMap", namespace: "default", name: "a" };
 * await recorder.write(1, backend, { ref, value: "v1" });
 * await recorder.get(2, backend, ref);
 * checkLinearizability(recorder.history).verdict; // "ok"
 */
export class HistoryRecorder {
  readonly #operations: Operation[] = [];
  readonly #recordsErrors: boolean;
  readonly #manifest: SubjectManifest | undefined;
  /** When each write with an unknown outcome was rejected. */
  readonly #rejectedAt = new Map<Operation, number>();
  #now = 0;

  /** Starts with an empty history. */
  constructor({ trouble = "fails", manifest }: RecordingOptions = {}) {
    this.#recordsErrors = trouble === "told";
    this.#manifest = manifest;
  }

  /** Advances the logical clock and returns the new time. Use it to timestamp an event. */
  moment(): number {
    return ++this.#now;
  }

  /** Converts an event that was just read to the form used in {@link ObservedWatch}. */
  observe(backend: StoreBackend, event: WatchEvent): ObservedEvent {
    const at = this.moment();
    if (event.type === "reset") return { type: event.type, at };
    const { type, cursor } = event;
    if (type === "bookmark") return { type, cursor, at };
    const { ref, revision } = event.resource;
    const body = this.#bodyOf(backend, event.resource);
    return { type, resource: formatReference(ref), body, revision, cursor, at };
  }

  /** The operations recorded so far. */
  get history(): readonly Operation[] {
    return this.#operations;
  }

  /**
   * The history under the rule of CONC-005: a write with an unknown outcome can take effect only
   * until a later write to its resource is acknowledged.
   */
  get settledHistory(): readonly Operation[] {
    return this.#operations.map((each) => {
      const settledAt = this.#rejectedAt.get(each);
      if (settledAt === undefined) return each;
      const later = this.#operations.filter(
        ({ resource, call, result }) =>
          resource === each.resource &&
          call > settledAt &&
          ["created", "replaced", "unchanged", "deleted"].includes(result.type),
      );
      // Spreading a long history into `Math.min` would overflow the stack.
      return {
        ...each,
        return: later.reduce((first, write) => Math.min(first, write.return), Infinity),
      };
    });
  }

  /** Makes and records an apply or a delete, and returns its result. */
  async write(
    client: number,
    backend: StoreBackend,
    { ref, value, ...options }: RecordedWrite,
  ): Promise<OperationResult> {
    const fixtures = this.#fixturesOf(backend);
    const { format } = fixtures;
    const { ifRevision } = options;
    const isApply = value !== undefined;
    const input: OperationInput = isApply
      ? { verb: "apply", body: value, ifRevision }
      : { verb: "delete", ifRevision };
    const call = ++this.#now;
    const given = withoutUndefined(options);
    const apply = (said: string): Promise<OperationResult> =>
      linkCall(
        input,
        backend.apply(format, fixtures.manifestOf(ref, { value: said, format }).body, given),
      ).then(applied);
    const result = await settled(
      isApply
        ? apply(value)
        : linkCall(input, backend.delete(ref, given)).then((): OperationResult => ({
            type: "deleted",
          })),
      { isConditional: ifRevision !== undefined, recordsErrors: this.#recordsErrors },
    );
    const settledAt = ++this.#now;
    const end = result.type === "unknown" ? Infinity : settledAt;
    const resource = formatReference(ref);
    const operation = { client, resource, input, result, call, return: end };
    this.#operations.push(operation);
    if (result.type === "unknown") this.#rejectedAt.set(operation, settledAt);
    return result;
  }

  /** Makes and records a get. The result is `unknown` if the read failed. */
  async get(client: number, backend: StoreBackend, ref: ResourceRef): Promise<OperationResult> {
    const { format } = this.#fixturesOf(backend);
    const read = (input: OperationInput): Promise<readonly Resource[]> =>
      linkCall(input, backend.get(ref, format)).then(
        (resource) => [resource],
        (error: unknown) => {
          if (BackendError.is(error, "not_found")) return [];
          throw error;
        },
      );
    const [result] = await this.#read(client, backend, [ref], read);
    return result ?? { type: "not_found" };
  }

  /** Lists a kind in a namespace, and records the result as a get of each of these resources. */
  async list(
    client: number,
    backend: StoreBackend,
    refs: readonly [ResourceRef, ...ResourceRef[]],
  ): Promise<void> {
    const { format } = this.#fixturesOf(backend);
    const [{ kind, namespace }] = refs;
    await this.#read(client, backend, refs, async () => {
      return (await backend.list(kind, namespace, format)).items;
    });
  }

  /** Takes a snapshot, and records the result as a get of each of these resources. */
  async snapshot(
    client: number,
    backend: StoreBackend,
    refs: readonly ResourceRef[],
  ): Promise<void> {
    await this.#read(client, backend, refs, async () =>
      readSnapshot(await backend.snapshot()).map(({ ref, envelope }) => {
        const { format, payload } = readSnapshotEnvelope(envelope);
        if (format === undefined) return { ref, body: envelope, format: "native" };
        return { ref, body: payload, format };
      }),
    );
  }

  #fixturesOf(backend: StoreBackend): Fixtures {
    if (this.#manifest === undefined) return fixturesOf(backend);
    return new Fixtures(backend.capabilities, { manifest: this.#manifest });
  }

  /** The value of a manifest that the recorder wrote. Any other body is recorded as its bytes. */
  #bodyOf(backend: StoreBackend, { ref, body, format }: Shown): string {
    const fixtures = this.#fixturesOf(backend);
    const value = fixtures.valueOf({ body, format });
    if (value === undefined) return show(body);
    if (!keepsBytes(backend.capabilities, ref.kind)) return value;
    const { body: whole } = fixtures.manifestOf(ref, { value, format });
    const isWhole = body.length === whole.length && body.every((byte, i) => byte === whole[i]);
    return isWhole ? value : show(body);
  }

  async #read(
    client: number,
    backend: StoreBackend,
    refs: readonly ResourceRef[],
    read: (input: OperationInput) => Promise<readonly Shown[]>,
  ): Promise<readonly OperationResult[]> {
    const call = ++this.#now;
    const input = { verb: "get" } as const;
    const found = await this.#orNothing(read(input));
    const end = ++this.#now;
    if (found === undefined) return refs.map(() => ({ type: "unknown" }));
    return refs.map((ref) => {
      const name = formatReference(ref);
      const shown = found.find((each) => formatReference(each.ref) === name);
      const result: OperationResult =
        shown === undefined
          ? { type: "not_found" }
          : { type: "found", body: this.#bodyOf(backend, shown), revision: shown.revision };
      this.#operations.push({ client, resource: name, input, result, call, return: end });
      return result;
    });
  }

  /** Returns undefined for a failed read if `trouble` is `told`. */
  async #orNothing<T>(read: Promise<T>): Promise<T | undefined> {
    try {
      return await read;
    } catch (error) {
      if (this.#recordsErrors && BackendError.is(error)) return undefined;
      throw error;
    }
  }
}

function applied({ operation, revision }: ApplyResult): OperationResult {
  return { type: operation, revision };
}

/**
 * Converts the errors that concurrent callers must expect into results. Other errors fail the
 * check.
 */
async function settled(
  write: Promise<OperationResult>,
  { isConditional, recordsErrors }: { isConditional: boolean; recordsErrors: boolean },
): Promise<OperationResult> {
  try {
    return await write;
  } catch (error) {
    if (!BackendError.is(error)) throw error;
    if (error.code === "not_found") return { type: "not_found" };
    // Without a precondition, a conflict has another cause, such as a pending delete.
    if (error.code === "conflict") return { type: isConditional ? "conflict" : "refused" };
    if (error.code === "aborted" || recordsErrors)
      return { type: error.outcome === "none" ? "refused" : "unknown" };
    throw error;
  }
}

function withoutUndefined({
  ifRevision,
  signal,
}: Pick<RecordedWrite, "ifRevision" | "signal">): WriteOptions {
  return {
    ...(ifRevision === undefined ? {} : { ifRevision }),
    ...(signal === undefined ? {} : { signal }),
  };
}
