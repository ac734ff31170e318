/** The store as the API sees it: its kinds, and a cache for each kind that has been requested. */
import { type Capabilities, type ResourceRef, type StoreBackend } from "@engenho/sdk";
import { WriteQueue } from "@engenho/sdk/internal";
import type { Change, Management, ObjectKey } from "../cache/cached-object.ts";
import { KindCache } from "../cache/kind-cache.ts";
import { type Kind } from "../kinds/kind.ts";
export declare const namespaceKind: Kind;
export declare const definitionKind: Kind;
export declare class ObjectStore {
    #private;
    readonly backend: StoreBackend;
    /** Whether an object can be created only in a namespace that exists. */
    readonly requiresNamespaces: boolean;
    /** Whether a new object keeps the uid in its manifest. */
    readonly keepsUids: boolean;
    /** Whether others write to the store, so that a cache can lack an acknowledged write. */
    readonly needsCatchUp: boolean;
    /** Orders this server's writes of each object, and the holders of each lock. */
    readonly queue: WriteQueue;
    constructor(backend: StoreBackend, rules: Pick<ObjectStore, "requiresNamespaces" | "keepsUids">);
    /** The built-in kinds, those of stored definitions, and those that the backend last reported. */
    kinds(): Promise<readonly Kind[]>;
    /** Like {@link kinds}, but asks the backend again first. */
    discover(): Promise<readonly Kind[]>;
    /**
     * One version of each kind that may have objects now. This avoids opening a watch for every empty
     * kind.
     */
    kindsInUse(): Promise<readonly Kind[]>;
    managementOf(kind: Kind, namespace: string | undefined): Management;
    /** Whether this server, and not the system behind the store, is the authority for the objects. */
    simulates(kind: Kind, namespace?: string): boolean;
    /** Whether the store can hold the kind. */
    supports(kind: Kind): boolean;
    /** The reference under which an object is stored, or would be. */
    referenceOf(kind: Kind, { namespace, name }: ObjectKey): Promise<ResourceRef>;
    preconditionsOf(kind: Kind): Capabilities["preconditions"];
    maxBodyBytesOf(kind: Kind): number;
    /** @throws BackendError While the store cannot be watched. */
    cacheOf(kind: Kind): Promise<KindCache>;
    /**
     * Returns the cache once it has every write that any server acknowledged before this call, as
     * far as the store's own reads do.
     *
     * @param key Set it if only this object matters.
     * @throws BackendError
     */
    catchUp(kind: Kind, key?: ObjectKey): Promise<KindCache>;
    /**
     * Starts the history of every kind now instead of at its first request, so that a watch can
     * continue here from a version that another server, or an earlier run, gave out.
     */
    followAllKinds(): Promise<void>;
    /**
     * Calls the listener for every change in every cache, including each object of a cache's first
     * load.
     */
    listen(listener: (kind: Kind, change: Change) => void): void;
    /** Closes the watches. The backend stays open. */
    close(): Promise<void>;
}
//# sourceMappingURL=object-store.d.ts.map