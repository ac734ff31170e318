/** Decides which part of a mix stores a resource. */
import type { ResourceRef, StoreBackend } from "@engenho/sdk";
/** Sends some kinds or namespaces to one backend. */
export interface Route {
    /**
     * Kinds as references spell them: `Job`, or `Widget.example.com` for a custom resource. Default:
     * every kind.
     */
    readonly kinds?: readonly string[];
    /**
     * Exact namespace names. Cluster-scoped resources never match them. Default: all namespaces and
     * cluster-scoped resources.
     */
    readonly namespaces?: readonly string[];
    /** The backend that stores the matching resources. */
    readonly backend: StoreBackend;
}
/** How resources are distributed over the parts of a mix. */
export interface Placement {
    /** Each backend once, in the order of the routes. */
    readonly parts: readonly StoreBackend[];
    /** Identifies the routes. Cursors include it, so a cursor from other routes is recognised. */
    readonly fingerprint: string;
    /** The part that stores a resource. */
    partOf(ref: ResourceRef): StoreBackend;
    /** The parts that can store resources of a kind, in one namespace if it is given. */
    partsOf(kind: string, namespace?: string): readonly StoreBackend[];
}
/** The first matching route wins. Resources that match none go to `otherwise`. */
export declare class Routing implements Placement {
    #private;
    readonly parts: readonly StoreBackend[];
    readonly otherwise: StoreBackend;
    readonly fingerprint: string;
    /** Every kind that a route names. */
    readonly namedKinds: readonly string[];
    /** Every namespace that a route names. */
    readonly namedNamespaces: readonly string[];
    /** @throws TypeError for a route that no resource can reach. */
    constructor(routes: readonly Route[], otherwise: StoreBackend);
    partOf(ref: {
        readonly kind: string;
        readonly namespace?: string | undefined;
    }): StoreBackend;
    partsOf(kind: string, namespace?: string): readonly StoreBackend[];
    /** The parts that can store resources of any kind in this namespace. */
    partsInNamespace(namespace: string): readonly StoreBackend[];
    /** The parts that can store a kind that no route names. */
    get partsOfOtherKinds(): readonly StoreBackend[];
}
//# sourceMappingURL=routing.d.ts.map