/** The store as the API sees it: its kinds, and a cache for each kind that has been requested. */
import { type Capabilities, type StoreBackend } from "@engenho/sdk";
import type { Change, Management } from "../cache/cached-object.ts";
import { KindCache } from "../cache/kind-cache.ts";
import { type Kind } from "../kinds/kind.ts";
export declare const namespaceKind: Kind;
export declare const definitionKind: Kind;
export declare class ObjectStore {
    #private;
    readonly backend: StoreBackend;
    readonly requiresNamespaces: boolean;
    /** @param requiresNamespaces Whether an object can be created only in a namespace that exists. */
    constructor(backend: StoreBackend, requiresNamespaces: boolean);
    /** The built-in kinds, those of stored definitions, and those that the backend last reported. */
    kinds(): Promise<readonly Kind[]>;
    /** Like {@link kinds}, but asks the backend again first. */
    discover(): Promise<readonly Kind[]>;
    /** One version of each kind that may have objects now. This avoids opening a watch for every empty kind. */
    kindsInUse(): Promise<readonly Kind[]>;
    managementOf(kind: Kind, namespace: string | undefined): Management;
    preconditionsOf(kind: Kind): Capabilities["preconditions"];
    maxBodyBytesOf(kind: Kind): number;
    /** @throws BackendError While the store cannot be watched. */
    cacheOf(kind: Kind): Promise<KindCache>;
    /** Calls the listener for every change in every cache, including each object of a cache's first load. */
    listen(listener: (kind: Kind, change: Change) => void): void;
    /** Closes the watches. The backend stays open. */
    close(): Promise<void>;
}
//# sourceMappingURL=object-store.d.ts.map