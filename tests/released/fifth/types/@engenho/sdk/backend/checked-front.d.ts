/** The checks that every call passes before a store, a mix or a federation works on it. */
import type { AdapterRegistry } from "../adapters/index.ts";
import { BackendError, type Capabilities, type DeleteOptions, type ListOptions, type LogOptions, type ReadOptions, type ResourceFormat, type ResourceRef, type RestoreOptions, type Verb, type WatchOptions, type WriteOptions } from "../contract/index.ts";
import type { Draft } from "./cache/entry.ts";
import type { Domain } from "./domain.ts";
/** The call that an error belongs to. */
export interface FailedCall {
    readonly verb: Verb | "live" | "logs" | "close";
    readonly ref?: ResourceRef | undefined;
}
/** What a list or watch covers. */
interface Scope {
    readonly kind: string;
    readonly namespace: string | undefined;
    readonly format: ResourceFormat;
}
/** What the front needs to know about the store behind it. */
export interface FrontParts {
    readonly capabilities: Capabilities;
    readonly domain: Domain;
    readonly adapters: AdapterRegistry;
    /** Throws unless the store accepts calls. */
    readonly checkOpen: () => void;
    /** Validates a reference and completes it. Default: `domain.reference`. */
    readonly addressed?: (ref: ResourceRef) => ResourceRef;
    /** Returns the error that the caller gets. */
    readonly reported: (error: unknown, call: FailedCall) => BackendError;
}
/**
 * Each method checks one kind of call against the store's state and capabilities, and then starts
 * `run` in the same turn. No method throws synchronously.
 */
export declare class CheckedFront {
    #private;
    constructor({ capabilities, domain, adapters, checkOpen, addressed, reported }: FrontParts);
    apply<T>(format: ResourceFormat, body: Uint8Array, options: WriteOptions, run: (draft: Draft) => Promise<T>): Promise<T>;
    validate<T>(format: ResourceFormat, body: Uint8Array, options: ReadOptions, run: (draft: Draft) => Promise<T>): Promise<T>;
    get<T>(ref: ResourceRef, format: ResourceFormat, options: ReadOptions, run: (full: ResourceRef) => Promise<T>): Promise<T>;
    list<T>(scope: Scope, options: ListOptions, run: () => Promise<T>): Promise<T>;
    delete(ref: ResourceRef, options: DeleteOptions, run: (full: ResourceRef) => Promise<void>): Promise<void>;
    watch<T>(scope: Scope, options: WatchOptions, run: () => Promise<T>): Promise<T>;
    snapshot(options: ReadOptions, run: () => Promise<Uint8Array>): Promise<Uint8Array>;
    restore<T>(snapshot: Uint8Array, options: RestoreOptions, run: () => Promise<T>): Promise<T>;
    live<T>(ref: ResourceRef, options: ReadOptions, run: (full: ResourceRef) => Promise<T>): Promise<T>;
    logs<T>(ref: ResourceRef, options: LogOptions, run: (full: ResourceRef) => Promise<T>): Promise<T>;
    /** An optional read of the whole store, such as `kinds`. Its errors name the verb `list`. */
    query<T>(options: ReadOptions, run: () => Promise<T>): Promise<T>;
}
export {};
//# sourceMappingURL=checked-front.d.ts.map