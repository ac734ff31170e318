/** Calls a backend for several clients at once and writes down who asked what, when, and what came back. */
import { type ResourceRef, type StoreBackend, type WatchEvent, type WriteOptions } from "@engenho/sdk";
import type { Operation, OperationResult } from "./linearizability/operation.ts";
import type { SubjectManifest } from "./subject.ts";
import type { ObservedEvent } from "./watches/observed-watch.ts";
/** A write as a client asks for it. */
export interface RecordedWrite {
    /** What it is about. */
    readonly ref: ResourceRef;
    /** What the manifest says, in letters, digits and `_`; a delete if there is none. */
    readonly value?: string | undefined;
    /** The precondition. Default: none. */
    readonly ifRevision?: WriteOptions["ifRevision"] | undefined;
    /** Given to the call. */
    readonly signal?: AbortSignal | undefined;
}
/** How calls that fail are recorded. */
export interface RecordingOptions {
    /**
     * `fails`: what concurrent callers need not reckon with (`unavailable`, say) rejects the call that is recorded. `told`: whatever
     * a `BackendError` says of its outcome is recorded, and a read that fails is left out; for stores in trouble. Default `fails`.
     */
    readonly trouble?: "fails" | "told";
    /** What writes the manifests and reads them. Default: the subject's, in a requirement; else the suite's own. */
    readonly manifest?: SubjectManifest;
}
/**
 * A history in the making, as {@link checkLinearizability} and {@link checkWatches} take it. Positions are counted: one for each
 * call and each return, in their order.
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
    /** Nothing is recorded yet. */
    constructor({ trouble, manifest }?: RecordingOptions);
    /** A new position, behind all calls and returns so far: when an event is read. */
    moment(): number;
    /** An event that was read right now, as {@link ObservedWatch} has it. */
    observe(backend: StoreBackend, event: WatchEvent): ObservedEvent;
    /** What was recorded so far. */
    get history(): readonly Operation[];
    /**
     * The same where an unknown write is decided before a later one of its resource is acknowledged: it has
     * until then to take effect.
     */
    get settledHistory(): readonly Operation[];
    /** An apply, or a delete; what it comes to. */
    write(client: number, backend: StoreBackend, { ref, value, ...options }: RecordedWrite): Promise<OperationResult>;
    /** A get; what it shows, `unknown` where it failed. */
    get(client: number, backend: StoreBackend, ref: ResourceRef): Promise<OperationResult>;
    /** A list of a kind in a namespace, as if each of these resources had been read by itself. */
    list(client: number, backend: StoreBackend, refs: readonly [ResourceRef, ...ResourceRef[]]): Promise<void>;
    /** A snapshot, as if each of these resources had been read by itself. */
    snapshot(client: number, backend: StoreBackend, refs: readonly ResourceRef[]): Promise<void>;
}
//# sourceMappingURL=history-recorder.d.ts.map