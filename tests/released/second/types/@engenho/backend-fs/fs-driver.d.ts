/** A directory as a store: one file per resource, written durably, found again by what its envelope says. */
import { type Driver, type LoadedEntry, type LoadedStore, type PositionSource, type ResourceRef, type Revision, type StoredEntry } from "@engenho/sdk";
import type { CommitStatistics } from "./commit/group-commit.ts";
import type { DurableTree } from "./durable-tree.ts";
import type { PlatformFindings } from "./evidence/examine-platform.ts";
import { type JournalStatistics } from "./journal/journal.ts";
import { type FoundTree, type SkippedFiles } from "./load-tree.ts";
import type { StoreMeta } from "./meta-file.ts";
import type { OpenProgress } from "./open-report.ts";
import type { RootLock } from "./root-lock.ts";
import { StoreIndex } from "./store-index.ts";
/** What it has at hand: a root that is locked and carries its `_meta.json`. */
export interface FsDriverParts {
    readonly tree: DurableTree;
    readonly lock: RootLock;
    readonly meta: StoreMeta;
    readonly platform: PlatformFindings;
    /** Whether writes are acknowledged by a journal. Default: no. */
    readonly hasJournal?: boolean;
    /** Told how far `load` is. */
    readonly onProgress?: (progress: OpenProgress) => void;
}
/** What `diagnostics()` has beside what every backend says. */
export interface FsDiagnostics extends Readonly<Record<string, unknown>> {
    /** The directory, its links followed. */
    readonly root: string;
    /** As `_meta.json` has it. */
    readonly faceName: string;
    /** What was left alone: foreign files, symbolic links. */
    readonly skipped: SkippedFiles;
    /** What was committed since the root was opened; with a journal, to that. */
    readonly commits: CommitStatistics;
    /** How far the files are behind the journal; null without one. */
    readonly journal: JournalStatistics | null;
    /** What the directory does and what the store made of it. */
    readonly platform: PlatformFindings;
}
/** Never writes for two handles: the lock is held from before the first read until close. */
export declare class FsDriver implements Driver {
    #private;
    /** Which files hold what; whoever else learns of changes keeps it up to date. */
    readonly index: StoreIndex;
    /** Each waits for the batch before it, and then shares one with all that wait. */
    readonly maxConcurrentWrites = 1024;
    constructor(parts: FsDriverParts);
    load(): Promise<LoadedStore>;
    get positions(): PositionSource;
    /** What core loads, and the files that it was made of. */
    loadFound(): Promise<{
        readonly store: LoadedStore;
        readonly found: FoundTree;
    }>;
    read(ref: ResourceRef): Promise<LoadedEntry | undefined>;
    mintRevision(envelope: Uint8Array): Revision;
    put(entry: StoredEntry): Promise<void>;
    remove(ref: ResourceRef): Promise<void>;
    confirm(entry: StoredEntry): Promise<void>;
    replaceAll(entries: readonly StoredEntry[]): Promise<void>;
    /** Keeps the lock for as long as a write that nobody waits for any more can still touch the tree. */
    close(): Promise<void>;
    diagnostics(): FsDiagnostics;
}
//# sourceMappingURL=fs-driver.d.ts.map