/**
 * Finishes the deletions that controllers finish in a cluster: namespaces, definitions, foreground
 * deletions, and Pods whose grace period is over. It never touches an object that the backend's
 * system manages.
 */
import { type ObjectKey } from "../cache/cached-object.ts";
import { type Kind } from "../kinds/kind.ts";
import { type ObjectStore } from "./object-store.ts";
export declare class Cleaner {
    #private;
    constructor(store: ObjectStore);
    /**
     * Loads namespaces and definitions, which resumes the deletions that an earlier run did not
     * finish.
     */
    start(): Promise<void>;
    close(): void;
    /**
     * Advances the deletion of an object now. Resolves to true if there is nothing more for the
     * cleaner to do.
     */
    finish(kind: Kind, key: ObjectKey): Promise<boolean>;
    /**
     * Removes a terminating namespace even if finalizers keep some of its objects, as a PUT to
     * `/finalize` does.
     */
    finalizeNamespace(key: ObjectKey): Promise<void>;
    /** Deletes the objects in a namespace while `isWanted`. Resolves to true if none is left. */
    emptyNamespace(name: string, isWanted: () => Promise<boolean>): Promise<boolean>;
}
//# sourceMappingURL=cleaner.d.ts.map