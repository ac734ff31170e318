/** The objects of one kind and their recent changes, kept current by a watch on the store. */
import { type Revision, type StoreBackend } from "@engenho/sdk";
import { type JsonObject } from "../values/json.ts";
import { type CachedObject, type Change, type Management, type ObjectKey } from "./cached-object.ts";
import { UnreadableEntries } from "./unreadable-entries.ts";
export interface CachedKind {
    /** The kind as the store's references spell it. */
    readonly kind: string;
    readonly isNamespaced: boolean;
    /** Objects to show unless the store has one of the same name. */
    readonly bootstrap: readonly JsonObject[];
    readonly managementIn: (namespace: string | undefined) => Management;
}
export declare class KindCache {
    #private;
    readonly unreadable: UnreadableEntries;
    /** Whether resourceVersions are the store's positions, which all its servers share. */
    readonly hasPositions: boolean;
    /** @param store Undefined if the store does not support the kind. */
    constructor(store: StoreBackend | undefined, kind: CachedKind);
    /** Resolves when the kind is loaded. @throws BackendError While the store cannot be watched. */
    ready(): Promise<void>;
    /**
     * Resolves when the cache has every change that a read of the store would show now.
     * @throws BackendError
     */
    catchUp(): Promise<void>;
    /** The resourceVersion of the current state. */
    get latest(): bigint;
    get size(): number;
    get(key: ObjectKey): CachedObject | undefined;
    /** In no particular order. */
    values(): IterableIterator<CachedObject>;
    /**
     * Returns the changes after a resourceVersion, or undefined if it is too old or in the future.
     */
    changesSince(resourceVersion: bigint): readonly Change[] | undefined;
    /**
     * Returns the objects as they were at a resourceVersion, in list order, or undefined if it is too
     * old or in the future.
     */
    stateAt(resourceVersion: bigint): readonly CachedObject[] | undefined;
    /**
     * Like {@link stateAt}, but asks the store for a state from before this cache's history.
     * @throws BackendError
     */
    loadStateAt(resourceVersion: bigint): Promise<readonly CachedObject[] | undefined>;
    /** Calls the listener for every later change. Returns a function that unsubscribes. */
    listen(listener: (change: Change) => void): () => void;
    /**
     * Reads the system's current view of the managed objects among these. A view that differs from
     * the cached one becomes a change, which watches receive.
     *
     * @throws BackendError
     */
    refresh(objects: readonly CachedObject[]): Promise<void>;
    /** Refreshes the objects in scope regularly. Returns a function that stops it. */
    poll(isInScope: (object: CachedObject) => boolean): () => void;
    /**
     * Waits until the cache has seen a write that the store acknowledged. Returns undefined if the
     * event is overdue.
     */
    waitFor(type: "applied" | "deleted", key: ObjectKey, revision: Revision): Promise<CachedObject | undefined>;
    close(): Promise<void>;
}
//# sourceMappingURL=kind-cache.d.ts.map