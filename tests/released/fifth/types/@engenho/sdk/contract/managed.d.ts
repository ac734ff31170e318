/** Types for backends whose system manages objects itself, as a Kubernetes cluster does. */
import type { Capabilities, Managed } from "./capabilities.ts";
import type { ResourceRef } from "./resource.ts";
/** A kind that the backend's system serves, as Kubernetes API discovery describes it. */
export interface ApiResource {
    /** The API group: `apps`. Empty for the core group. */
    readonly group: string;
    /** The served versions, preferred one first: `["v1", "v1beta1"]`. */
    readonly versions: readonly string[];
    /** The kind as a manifest names it: `Certificate`. */
    readonly kind: string;
    /** The kind as a {@link ResourceRef} names it: `Certificate.cert-manager.io`. */
    readonly referenceKind: string;
    /** The name in URLs: `certificates`. */
    readonly plural: string;
    /** The lower-case singular name: `certificate`. */
    readonly singular: string;
    /** Abbreviations that kubectl accepts: `["cert"]`. */
    readonly shortNames: readonly string[];
    /** Sets of kinds that it belongs to: `["all"]`. */
    readonly categories: readonly string[];
    /** Whether its objects are in namespaces. */
    readonly namespaced: boolean;
}
/** What a restore would remove from a store, and what it would leave or write there. */
export interface RemovalPlan {
    /** The resources that the store has and the snapshot lacks. */
    readonly removing: readonly ResourceRef[];
    /** The resources that must exist afterwards. */
    readonly staying: readonly ResourceRef[];
    /**
     * The snapshot's entries that are still to be written. A restore writes before it removes, and
     * the new content can name other owners than the stored one. Default: none.
     */
    readonly writing?: readonly {
        /** The resource to write. */
        readonly ref: ResourceRef;
        /** Its new content, as `encodeEnvelope` returns it. */
        readonly envelope: Uint8Array;
    }[];
}
/**
 * A resource that a restore does not remove, because the system would delete other objects with it.
 */
export interface KeptResource {
    /** The resource that is kept. */
    readonly ref: ResourceRef;
    /** Why, in one line: `it still holds Secret shop/keys`. */
    readonly reason: string;
}
/**
 * What the backend's system manages of a kind, or undefined if the backend only stores its
 * manifests.
 *
 * @param namespace The object's namespace. It matters in a mix that routes namespaces to different
 *   backends.
 * @example
 * if (managedBy(store.capabilities, "Service", "shop") === "objects")
 *   console.log(await store.live?.(ref));
 */
export declare function managedBy({ kinds }: Pick<Capabilities, "kinds">, kind: string, namespace?: string): Managed | undefined;
//# sourceMappingURL=managed.d.ts.map