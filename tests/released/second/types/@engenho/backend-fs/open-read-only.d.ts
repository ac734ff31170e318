/** Opens a root to look at it: nothing is locked, written or probed, so that it may be open elsewhere. */
import { type FormatAdapter, type StoreBackend } from "@engenho/sdk";
import type { OpenProgress } from "./open-report.ts";
/** Where the store lies, and who is told of what. */
export interface FsReadOnlyOptions {
    /** The directory. */
    readonly root: string;
    /** The namespace of Kubernetes' namespaced kinds where a manifest or reference names none. Default: they have none. */
    readonly defaultNamespace?: string;
    /** Formats beside the SDK's own. */
    readonly adapters?: readonly FormatAdapter[];
    /** Called while the files are read, as that of `createFsBackend`. */
    readonly onProgress?: (progress: OpenProgress) => unknown;
}
/**
 * Reads a store as it is now: `get`, `list` and `snapshot` work, every other verb is `unsupported`. Needs
 * permission to read, and nothing else. While a process has the store open and writes, every resource
 * is whole, but they need not be of one instant; what is written later is not seen.
 * `diagnostics().restoreUnderWay` says whether a restore was decided and not finished, and `journalUnderWay` whether
 * there is a journal with writes whose files may not be there yet: the next `createFsBackend` finishes both.
 *
 * @throws BackendError `not_found` where there is no store, `corrupt`, `unsupported`, `permission_denied`.
 *
 * @example
 * await using store = await openFsReadOnly({ root: "/var/lib/engenho" });
 * const { items } = await store.list("Pod", undefined, "json");
 */
export declare function openFsReadOnly(options: FsReadOnlyOptions): Promise<StoreBackend>;
//# sourceMappingURL=open-read-only.d.ts.map