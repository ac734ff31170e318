/** Several independent clusters behind one handle. */
import { type ApplyResult, type DeleteOptions, type FormatAdapter, type LiveState, type LogOptions, type LogStream, type ReadOptions, type Resource, type ResourceFormat, type ResourceRef, type StoreBackend, type ValidationResult, type WatchOptions, type WriteOptions } from "@engenho/sdk";
import { type FederatedWatch, type FromMember } from "./member.ts";
import { type RoutingPolicy } from "./routing-policy.ts";
/** The options of {@link Federation}. */
export interface FederationOptions {
    /**
     * Clusters, faces or backends. The caller keeps ownership: it may write to them directly and must
     * close them.
     */
    readonly members: readonly StoreBackend[];
    /** Which member a resource goes to. */
    readonly routing: RoutingPolicy;
    /** The members' default namespace; it is filled in before routing. Default: none. */
    readonly defaultNamespace?: string;
    /** The members' formats in addition to yaml, json, hcl and native. */
    readonly adapters?: readonly FormatAdapter[];
}
/**
 * Routes calls to members and joins their lists and watches. It never returns a partial result: a
 * call fails if any member that it needs fails.
 *
 * @example
 * const all = new Federation({
 *   members: [east, west],
 *   routing: { policy: "namespace", map: { shop: 1 }, defaultMember: 0 },
 * });
 * await all.apply("yaml", manifest);
 */
export declare class Federation {
    #private;
    /** The members, in the order given. */
    readonly members: readonly StoreBackend[];
    /**
     * Validates the routing without any I/O.
     *
     * @throws BackendError `empty_federation`, `bad_member_index`.
     */
    constructor({ members, routing, defaultNamespace, adapters }: FederationOptions);
    /** Applies a manifest to the member that its namespace is routed to. */
    apply(format: ResourceFormat, body: Uint8Array, options?: WriteOptions): Promise<ApplyResult>;
    /** Gets from the member that the reference is routed to. */
    get(ref: ResourceRef, format: ResourceFormat, options?: ReadOptions): Promise<Resource>;
    /**
     * Has the member that a manifest is routed to check it, without writing. A member without
     * `validate` accepts it.
     */
    validate(format: ResourceFormat, body: Uint8Array, options?: ReadOptions): Promise<ValidationResult>;
    /**
     * Returns the runtime state from the member that the reference is routed to. `ready` is null if
     * it runs nothing.
     */
    live(ref: ResourceRef, options?: ReadOptions): Promise<LiveState>;
    /**
     * Reads logs from the member that the reference is routed to. Rejects with `unsupported` if it
     * has none.
     */
    logs(ref: ResourceRef, options?: LogOptions): Promise<LogStream>;
    /** Deletes from the member that the reference is routed to. */
    delete(ref: ResourceRef, options?: DeleteOptions): Promise<void>;
    /**
     * Lists the member that the namespace is routed to, or else all members. Items are sorted by
     * reference, then by member.
     */
    list(kind: string, namespace: string | undefined, format: ResourceFormat, options?: ReadOptions): Promise<readonly (Resource & FromMember)[]>;
    /**
     * Watches the members that {@link list} covers. Reading rejects with `unavailable` once one is
     * shut down or closed.
     */
    watch(kind: string, namespace: string | undefined, format: ResourceFormat, options?: WatchOptions): Promise<FederatedWatch>;
}
//# sourceMappingURL=federation.d.ts.map