/** The message types. They describe a call and its result, and never contain manifest content. */
import type { ApplyResult, ErrorCode, Outcome, ResourceFormat, ResourceRef, Verb, WatchEvent } from "../contract/index.ts";
/** The seven verbs, and `close`. */
export type TracedVerb = Verb | "close";
/**
 * Describes one call. All five channels receive the same object, so it can be a WeakMap key.
 * Unknown fields are omitted, and result fields are set when the call settles.
 */
export interface VerbContext {
    /** The backend's name. */
    readonly backend: string;
    /** The method that was called. */
    readonly verb: TracedVerb;
    /**
     * The resource. For get and delete, it is set from the argument; get adds any default namespace
     * when it settles. For apply, it is set when the call settles, if the body could be parsed.
     */
    readonly ref?: ResourceRef;
    /** The kind of the resource, or the kind passed to list or watch. */
    readonly kind?: string;
    /**
     * The namespace of the resource, list or watch. Omitted for cluster-scoped resources and for
     * all-namespace queries.
     */
    readonly namespace?: string;
    /** The format passed to apply, get, list or watch. */
    readonly format?: ResourceFormat;
    /** The size in bytes of the body passed to apply, or of the snapshot passed to restore. */
    readonly bytesIn?: number;
    /**
     * The size in bytes of the result of get or snapshot, or the total size of the bodies from list.
     */
    readonly bytesOut?: number;
    /** How many resources list returned. */
    readonly items?: number;
    /** What apply did. */
    readonly operation?: ApplyResult["operation"];
    /** Why the call failed. Omitted if it succeeded. */
    readonly error?: TracedError;
}
/**
 * An error as plain data. The error object is not published, because its `cause` could contain
 * secrets. For the same reason, errors other than BackendError have only a name.
 */
export interface TracedError {
    /** The error's class name, such as `BackendError` or `TypeError`. */
    readonly name: string;
    /** The stable error code. */
    readonly code?: ErrorCode;
    /** The one-line message. */
    readonly message?: string;
    /** Whether the failed write took effect. */
    readonly outcome?: Outcome;
    /** Whether the same call may succeed later. */
    readonly retryable?: boolean;
    /** The reference or manifest field that caused the error. */
    readonly field?: string;
}
/** One event delivered to the consumer of a watch. */
export interface WatchEventMessage {
    /** The context of the `watch` call. */
    readonly opened: VerbContext;
    /** The event's type. */
    readonly type: WatchEvent["type"];
    /** The resource that changed, if any. */
    readonly ref?: ResourceRef;
    /** The body's format. */
    readonly format?: ResourceFormat;
    /** The body's size in bytes. */
    readonly bytesOut?: number;
}
/** The end of a watch, published once. */
export interface WatchEndMessage {
    /** The context of the `watch` call. */
    readonly opened: VerbContext;
    /**
     * Why the watch ended.
     *
     * - `closed`: the consumer closed it or left the loop.
     * - `aborted`: its signal was aborted.
     * - `backend-closed`: the backend was closed.
     * - `failed`: it threw {@link error}.
     * - `ended`: any other reason.
     */
    readonly reason: "closed" | "aborted" | "backend-closed" | "failed" | "ended";
    /** The number of events of each type that were delivered. */
    readonly delivered: Readonly<Record<WatchEvent["type"], number>>;
    /** The total size of their bodies in bytes. */
    readonly bytesOut: number;
    /** The error that the iteration threw. */
    readonly error?: TracedError;
}
//# sourceMappingURL=messages.d.ts.map