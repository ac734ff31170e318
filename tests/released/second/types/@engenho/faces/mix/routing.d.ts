/** Which part of a mixed store a resource lies in. */
import type { ResourceRef, StoreBackend } from "@engenho/sdk";
/** What goes to one backend. */
export interface Route {
    /** Kinds as references have them: `Job`. Default: every kind. */
    readonly kinds?: readonly string[];
    /** Whole namespaces; cluster-scoped resources are in none. Default: every namespace, and those too. */
    readonly namespaces?: readonly string[];
    /** Where resources of these kinds and namespaces lie. */
    readonly backend: StoreBackend;
}
/** How resources are spread over the parts of a store. */
export interface Placement {
    /** Each once, in the order of the routes. */
    readonly parts: readonly StoreBackend[];
    /** A text that no other placement has: cursors name it. */
    readonly fingerprint: string;
    /** The part that a resource lies in. */
    partOf(ref: ResourceRef): StoreBackend;
    /** The parts that resources of a kind can lie in, within a namespace if one is given. */
    partsOf(kind: string, namespace?: string): readonly StoreBackend[];
}
/** The first route that matches decides, and `otherwise` where none does. */
export declare class Routing implements Placement {
    #private;
    readonly parts: readonly StoreBackend[];
    readonly fingerprint: string;
    /** Every kind that a route names. */
    readonly namedKinds: readonly string[];
    /** @throws TypeError for a route that no resource can take. */
    constructor(routes: readonly Route[], otherwise: StoreBackend);
    partOf({ kind, namespace }: ResourceRef): StoreBackend;
    partsOf(kind: string, namespace?: string): readonly StoreBackend[];
    /** The parts that a kind which no route names can lie in. */
    get partsOfOtherKinds(): readonly StoreBackend[];
}
//# sourceMappingURL=routing.d.ts.map