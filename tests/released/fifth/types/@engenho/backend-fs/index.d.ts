/** A directory as a StoreBackend: one file per resource. */
import type { StoreBackend } from "@engenho/sdk";
import type { FsBackendOptions } from "./options.ts";
export type { CommitStatistics } from "./commit/group-commit.ts";
export type { PlatformAdmission, PromisedDurability } from "./evidence/admission.ts";
export type { PlatformFindings } from "./evidence/examine-platform.ts";
export type { HostEvidence, PlatformEvidence, Storage, StorePathEvidence, } from "./evidence/platform-evidence.ts";
export type { JournalStatistics } from "./journal/journal.ts";
export type { FsDiagnostics, OpenReport } from "./diagnostics.ts";
export type { FoundProblem, SkippedFiles } from "./load-tree.ts";
export type { OpenProgress } from "./open-progress.ts";
export type { ExternalWritesOptions, FsBackendOptions } from "./options.ts";
export { type FsReadOnlyOptions, openFsReadOnly } from "./open-read-only.ts";
export { plugin } from "./plugin.ts";
/**
 * Opens or creates the store in a directory. Only one handle can have it open, across all
 * processes, until that handle is closed or its process exits.
 *
 * @throws BackendError `locked` if the store is open elsewhere; `corrupt` for a corrupt
 *   `_meta.json`, journal or restore; `unsupported` for another format version or an unsuitable
 *   filesystem; `conflict` for another face's store or a foreign file in the way;
 *   `profile_invalid`, `profile_mismatch`, `permission_denied` or `no_space`.
 * @throws TypeError for an invalid option.
 *
 * @example
 * await using store = await createFsBackend({ root: "/var/lib/engenho" });
 * const manifest = "apiVersion: v1\nkind: Node\nmetadata: {name: n1}\n";
 * await store.apply("yaml", new TextEncoder().encode(manifest));
 */
export declare function createFsBackend(options: FsBackendOptions): Promise<StoreBackend>;
//# sourceMappingURL=index.d.ts.map