/** What an open store reports about itself. */
import type { CommitStatistics } from "./commit/group-commit.ts";
import type { PlatformFindings } from "./evidence/examine-platform.ts";
import type { JournalStatistics } from "./journal/journal.ts";
import type { SkippedFiles } from "./load-tree.ts";
/** The fields that the directory backend adds to `diagnostics()`. */
export interface FsDiagnostics extends Readonly<Record<string, unknown>> {
    /** The root directory, with symbolic links resolved. */
    readonly root: string;
    /** The face name recorded in `_meta.json`. */
    readonly faceName: string;
    /** Entries that the store ignores, such as foreign files and symbolic links. */
    readonly skipped: SkippedFiles;
    /** Commit counts since the store was opened. With a journal, batches are journal appends. */
    readonly commits: CommitStatistics;
    /** The journal's backlog, or null without a journal. */
    readonly journal: JournalStatistics | null;
    /** The filesystem probe results and the guarantees derived from them. */
    readonly platform: PlatformFindings;
}
/** Describes a store that has just been opened. */
export interface OpenReport extends FsDiagnostics {
    /** The number of resources. */
    readonly resources: number;
    /** The number of entries that could not be read. */
    readonly damaged: number;
    /** How long it took to open. */
    readonly milliseconds: number;
}
//# sourceMappingURL=diagnostics.d.ts.map