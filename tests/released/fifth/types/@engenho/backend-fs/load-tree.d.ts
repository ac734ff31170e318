/** Reads a whole root and classifies its entries as resources, corrupt files or foreign files. */
import { type StoredEntry } from "@engenho/sdk";
import { type Layout, type PlacedFile } from "./layout.ts";
import type { OpenProgress } from "./open-progress.ts";
import type { TreeReader } from "./reading/tree-reader.ts";
/** A file that holds a resource. The reference comes from its envelope, not from its path. */
export interface FoundFile extends StoredEntry, PlacedFile {
    /** Its mtime in microseconds. */
    readonly modified: number;
}
/** A path and a description of its problem. */
export interface FoundProblem {
    /** Relative to the root, with `/`. */
    readonly path: string;
    /** The problem, in one line. */
    readonly reason: string;
}
/** Entries in the root that the store ignores. */
export interface SkippedFiles {
    /** The total number of ignored entries. */
    readonly count: number;
    /** The first hundred, sorted by path. */
    readonly items: readonly FoundProblem[];
}
/** The classified content of a root. Paths are relative to it and use `/`. */
export interface FoundTree {
    readonly files: readonly FoundFile[];
    /** Files that are named like resources but cannot be read as one. */
    readonly damaged: readonly FoundProblem[];
    /** Directories that may hold resources but cannot be listed. */
    readonly unreadable: readonly FoundProblem[];
    readonly skipped: SkippedFiles;
    /** The roots of other stores. They also count as skipped. */
    readonly innerStores: readonly string[];
}
/** Callbacks invoked during a load. */
interface LoadObservers {
    /** Called with all listed directories, including the root, before any file is read. */
    readonly onListed?: (directories: Iterable<string>) => Promise<void>;
    /** Called once all files are listed, after every 1,000 files read, and at the end. */
    readonly onProgress?: ((progress: OpenProgress) => void) | undefined;
    /**
     * Called for each resource as it is read, which spreads the caller's work over many event loop
     * turns.
     */
    readonly onFile?: (file: FoundFile) => void;
}
/** A payload encoded as a CBOR array of integers takes up to two bytes for each byte. */
export declare const maxFileBytes: number;
/**
 * Reads a tree without modifying it or following symbolic links. Top-level names that start with
 * `.` are skipped. Those that start with `_` are read, because the Rust implementation does not
 * encode such kinds. Files above {@link maxFileBytes} are reported as corrupt without being read.
 */
export declare function loadTree(root: string, reader: TreeReader, layout: Layout, { onListed, onProgress, onFile }?: LoadObservers): Promise<FoundTree>;
/**
 * Whether an unreadable file counts as foreign instead of corrupt. No layout stores resources
 * directly in the root, and macOS adds `._name` files when it copies to other filesystems.
 */
export declare function isForeignIfUnreadable(path: string): boolean;
/** Whether a path is named like a resource file. */
export declare function mayBeResource(path: string): boolean;
/** The resource files in one directory. */
interface FileGroup {
    /** "." is the root. */
    readonly directory: string;
    readonly names: readonly string[];
}
/** The listing of a whole tree. */
interface Walk {
    readonly envelopes: FileGroup[];
    /** All directories except the root and those of inner stores. */
    readonly directories: string[];
    readonly innerStores: string[];
    readonly unreadable: FoundProblem[];
    readonly skipped: FoundProblem[];
}
/** Lists a tree as {@link loadTree} does, without reading any file. */
export declare function walkTree(root: string, reader: TreeReader): Promise<Walk>;
/** Joins a directory and a name into a path relative to the root. */
export declare function pathIn(directory: string, name: string): string;
export {};
//# sourceMappingURL=load-tree.d.ts.map