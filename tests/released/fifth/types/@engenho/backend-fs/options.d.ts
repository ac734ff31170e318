/** The options of `createFsBackend`. */
import type { FormatAdapter } from "@engenho/sdk";
import type { OpenReport } from "./diagnostics.ts";
import type { PromisedDurability } from "./evidence/admission.ts";
import type { OpenProgress } from "./open-progress.ts";
/** How the store detects changes made by other programs. */
export interface ExternalWritesOptions {
    /**
     * The interval between full scans in milliseconds, at most 2,147,483,647 (24 days). Default:
     * 30,000.
     */
    readonly rescanMs?: number;
}
/** The options of `createFsBackend`. */
export interface FsBackendOptions {
    /**
     * The store's directory. It is created with mode 0700 if it is missing. Unrelated files in it are
     * ignored. A symbolic link is resolved once, when the store is opened.
     */
    readonly root: string;
    /**
     * The name of the face that owns the store. It is written to a new store's `_meta.json`, and must
     * match in an existing store. By default, a new store gets `engenho` and an existing store's name
     * is not checked.
     */
    readonly faceName?: string;
    /**
     * What an acknowledged write survives: a power loss, or only a crash of the process. With
     * `"process"` nothing is fsynced, so after a power loss files may be missing, stale, empty or
     * torn. Default: `"power-loss"`, except on Windows, which supports only `"process"`.
     */
    readonly durability?: PromisedDurability;
    /**
     * Acknowledges each write after one append to a journal, and writes its file shortly afterwards.
     * Bursts become much faster, but other programs may see the files a few seconds late. Default:
     * false.
     */
    readonly journal?: boolean;
    /**
     * Lets other programs add, change and remove files while the store is open. Reads and watches see
     * their changes when inotify reports them, or at the next full scan (`rescanMs`). Preconditions
     * such as `ifRevision` become `unsupported`, because filesystems have no atomic compare-and-swap.
     *
     * Default: false. External changes are then seen only when the store is opened.
     */
    readonly externalWrites?: boolean | ExternalWritesOptions;
    /**
     * The path of a profile written by `engenho-fs bless`. The store opens only if the filesystem
     * still matches it. By default, any supported filesystem is accepted.
     */
    readonly platformProfile?: string;
    /**
     * Called once after a successful open, before the promise resolves. An error that it throws
     * becomes a process warning.
     */
    readonly onOpen?: (report: OpenReport) => unknown;
    /**
     * Reports progress while the journal is replayed and files are read: once all files are listed,
     * after every 1,000, and at the end. An error that it throws becomes a process warning.
     */
    readonly onProgress?: (progress: OpenProgress) => unknown;
    /**
     * The namespace for namespaced Kubernetes kinds when a manifest or reference has none. Default:
     * no namespace.
     */
    readonly defaultNamespace?: string;
    /** Format adapters in addition to the SDK's own. */
    readonly adapters?: readonly FormatAdapter[];
}
//# sourceMappingURL=options.d.ts.map