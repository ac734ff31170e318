/** Opens a store on an ObjectStore. */
import { type BackendOptions } from "../backend/index.ts";
import type { StoreBackend } from "../contract/index.ts";
import type { ObjectStore } from "./object-store.ts";
/** Options for {@link createObjectStoreBackend}. A plugin can pass on the options of its `open`. */
export interface ObjectStoreOptions extends Omit<BackendOptions, "positions"> {
    /** If false, a store that does not exist is `not_found`. Default: true. */
    readonly create?: boolean | undefined;
    /**
     * If true, only `list` and `get` are called, and writes are `permission_denied`. Default: false.
     */
    readonly readOnly?: boolean | undefined;
    /**
     * The longest time between two checks for other clients' writes, in milliseconds. Default: 1,000,
     * and 10,000 after a minute without a write.
     */
    readonly pollMs?: number | undefined;
    /**
     * If true, `close` removes every deleted or replaced manifest from the objects, and rejects if it
     * cannot. That uploads the whole store. Default: false, and a handle that stays open removes each
     * within a day. A read-only handle does neither.
     */
    readonly purge?: boolean | undefined;
}
/**
 * Opens a shared, linearizable store with atomic restores. It keeps a log of numbered objects, and
 * needs no lock. Its durability is `process` unless `capabilities` says otherwise. If opening
 * fails, `objects` is closed.
 *
 * @throws BackendError `unsupported` if `create` does not refuse an existing key, or if a later
 *   release wrote the store; `corrupt` if an object is damaged or missing. TypeError or RangeError
 *   for invalid arguments.
 *
 * @example
 * const store = await createObjectStoreBackend({ list, get, create, remove }, { name: "s3" });
 */
export declare function createObjectStoreBackend(objects: ObjectStore, options: ObjectStoreOptions): Promise<StoreBackend>;
//# sourceMappingURL=create-object-store-backend.d.ts.map