/**
 * Opens a root read-only. Nothing is locked, written or probed, so the store may be open elsewhere.
 */
import { type FormatAdapter, type StoreBackend } from "@engenho/sdk";
import type { OpenProgress } from "./open-progress.ts";
/** The options of `openFsReadOnly`. */
export interface FsReadOnlyOptions {
    /** The store's directory. */
    readonly root: string;
    /**
     * The namespace for namespaced Kubernetes kinds when a manifest or reference has none. Default:
     * no namespace.
     */
    readonly defaultNamespace?: string;
    /** Format adapters in addition to the SDK's own. */
    readonly adapters?: readonly FormatAdapter[];
    /** Reports progress while files are read, as in `createFsBackend`. */
    readonly onProgress?: (progress: OpenProgress) => unknown;
}
/**
 * Loads a store for `get`, `list` and `snapshot`; every other verb is `unsupported`. It needs only
 * read permission, and does not see later writes. If another process writes during the load, each
 * resource is complete, but they may not all be from the same instant.
 *
 * `diagnostics().restoreUnderWay` reports a committed but unfinished restore, and `journalUnderWay`
 * reports journaled writes that may not be in their files yet. The next `createFsBackend` finishes
 * both.
 *
 * @throws BackendError `not_found` if there is no store, `corrupt`, `unsupported` or
 *   `permission_denied`.
 *
 * @example
 * await using store = await openFsReadOnly({ root: "/var/lib/engenho" });
 * const { items } = await store.list("Pod", undefined, "json");
 */
export declare function openFsReadOnly(options: FsReadOnlyOptions): Promise<StoreBackend>;
//# sourceMappingURL=open-read-only.d.ts.map