/** Several independent clusters behind one handle. */
import { type ApplyResult, type FormatAdapter, type ReadOptions, type Resource, type ResourceFormat, type ResourceRef, type StoreBackend, type WatchOptions, type WriteOptions } from "@engenho/sdk";
import { type FederatedWatch, type FromMember } from "./member.ts";
import { type RoutingPolicy } from "./routing-policy.ts";
/** What a federation is made of. */
export interface FederationOptions {
    /** Clusters, faces or backends. They stay the caller's, who may write to them directly and closes them. */
    readonly members: readonly StoreBackend[];
    /** Which member a resource goes to. */
    readonly routing: RoutingPolicy;
    /** The members' default namespace; it is filled in before routing. Default: none. */
    readonly defaultNamespace?: string;
    /** The members' formats beside yaml, json, hcl and native. */
    readonly adapters?: readonly FormatAdapter[];
}
/**
 * Routes calls to members and joins their lists and watches. It never answers with a part of the truth: a call fails if a
 * member that it needs does.
 *
 * @example
 * const all = new Federation({ members: [east, west], routing: { policy: "namespace", map: { shop: 1 }, defaultMember: 0 } });
 * await all.apply("yaml", manifest);
 */
export declare class Federation {
    #private;
    /** In the order that was given. */
    readonly members: readonly StoreBackend[];
    /**
     * Checks the routing, without I/O.
     *
     * @throws BackendError `empty_federation`, `bad_member_index`.
     */
    constructor({ members, routing, defaultNamespace, adapters }: FederationOptions);
    /** Applies to the member of the namespace that the manifest itself names. */
    apply(format: ResourceFormat, body: Uint8Array, options?: WriteOptions): Promise<ApplyResult>;
    /** Gets from the member that the reference is routed to. */
    get(ref: ResourceRef, format: ResourceFormat, options?: ReadOptions): Promise<Resource>;
    /** Deletes from the member that the reference is routed to. */
    delete(ref: ResourceRef, options?: WriteOptions): Promise<void>;
    /** Lists the member of the namespace, or else all members; sorted by reference, then by member. */
    list(kind: string, namespace: string | undefined, format: ResourceFormat, { signal }?: ReadOptions): Promise<readonly (Resource & FromMember)[]>;
    /** Watches the members that {@link list} covers. Reading rejects with `unavailable` once one is shut down or closed. */
    watch(kind: string, namespace: string | undefined, format: ResourceFormat, options?: WatchOptions): Promise<FederatedWatch>;
}
//# sourceMappingURL=federation.d.ts.map