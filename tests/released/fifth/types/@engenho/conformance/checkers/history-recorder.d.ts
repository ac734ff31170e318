/**
 * Calls a backend on behalf of concurrent clients, and records each call, its timing and its
 * result.
 */
import { type ResourceRef, type StoreBackend, type WatchEvent, type WriteOptions } from "@engenho/sdk";
import type { Operation, OperationResult } from "./linearizability/operation.ts";
import type { SubjectManifest } from "../runner/subject/subject.ts";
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
export declare class HistoryRecorder {
    #private;
    /** Starts with an empty history. */
    constructor({ trouble, manifest }?: RecordingOptions);
    /** Advances the logical clock and returns the new time. Use it to timestamp an event. */
    moment(): number;
    /** Converts an event that was just read to the form used in {@link ObservedWatch}. */
    observe(backend: StoreBackend, event: WatchEvent): ObservedEvent;
    /** The operations recorded so far. */
    get history(): readonly Operation[];
    /**
     * The history under the rule of CONC-005: a write with an unknown outcome can take effect only
     * until a later write to its resource is acknowledged.
     */
    get settledHistory(): readonly Operation[];
    /** Makes and records an apply or a delete, and returns its result. */
    write(client: number, backend: StoreBackend, { ref, value, ...options }: RecordedWrite): Promise<OperationResult>;
    /** Makes and records a get. The result is `unknown` if the read failed. */
    get(client: number, backend: StoreBackend, ref: ResourceRef): Promise<OperationResult>;
    /** Lists a kind in a namespace, and records the result as a get of each of these resources. */
    list(client: number, backend: StoreBackend, refs: readonly [ResourceRef, ...ResourceRef[]]): Promise<void>;
    /** Takes a snapshot, and records the result as a get of each of these resources. */
    snapshot(client: number, backend: StoreBackend, refs: readonly ResourceRef[]): Promise<void>;
}
//# sourceMappingURL=history-recorder.d.ts.map