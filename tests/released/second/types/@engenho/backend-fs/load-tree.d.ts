/** Reads everything that a root holds: what can be read as a resource, what cannot, and what is not ours. */
import { type StoredEntry } from "@engenho/sdk";
import type { OpenProgress } from "./open-report.ts";
import type { TreeReader } from "./reading/tree-reader.ts";
/** A file that holds a resource; its envelope, not its path, says which. */
export interface FoundFile extends StoredEntry {
    readonly path: string;
    /** Whether this release would put it elsewhere. */
    readonly isStray: boolean;
    /** Its time of modification, in microseconds. */
    readonly modified: number;
}
/** A path and what is the matter with it, in one line. */
export interface FoundProblem {
    /** Relative to the root, with `/`. */
    readonly path: string;
    /** What is the matter, in one line. */
    readonly reason: string;
}
/** What was left alone. */
export interface SkippedFiles {
    /** How many there are. */
    readonly count: number;
    /** The first hundred by path. */
    readonly items: readonly FoundProblem[];
}
/** What lies below a root. Paths are relative to it, with `/`. */
export interface FoundTree {
    readonly files: readonly FoundFile[];
    /** Files where a resource would lie that hold none. */
    readonly damaged: readonly FoundProblem[];
    /** Directories that may hold resources and cannot be listed. */
    readonly unreadable: readonly FoundProblem[];
    readonly skipped: SkippedFiles;
}
/** Who is told of what is read, while it is. */
interface LoadObservers {
    /** Called with all directories that were listed, the root included, before any file is read. */
    readonly onListed?: (directories: Iterable<string>) => Promise<void>;
    /** Called when all files are found, after each 1,000 that are read, and at the end. */
    readonly onProgress?: ((progress: OpenProgress) => void) | undefined;
    /** Called for each resource: what is done here keeps nobody waiting. */
    readonly onFile?: (file: FoundFile) => void;
}
/** A payload spelled as an array of integers takes up to two bytes for each of its own. */
export declare const maxFileBytes: number;
/**
 * Reads a tree. Symbolic links are not followed, names at the top that begin with `.` are not ours, and
 * nothing is changed. Kinds that begin with `_` are encoded today, and were not by others.
 *
 * @param maxBytes The size from which a file is not read but damaged.
 */
export declare function loadTree(root: string, reader: TreeReader, maxBytes: number, { onListed, onProgress, onFile }?: LoadObservers): Promise<FoundTree>;
/**
 * Whether a file is ours only if it can be read as a resource: right below the root no layout ever put one, and macOS puts a
 * `._name` beside each file that it copies to other systems' disks.
 */
export declare function mustProveItself(path: string): boolean;
/** Whether a path may be a resource's, by its name. */
export declare function mayBeResource(path: string): boolean;
/** Files of one directory. */
interface FileGroup {
    /** "." is the root. */
    readonly directory: string;
    readonly names: readonly string[];
}
/** What lies below a root, by name. */
interface Walk {
    readonly envelopes: FileGroup[];
    /** All that were found, the root aside. */
    readonly directories: string[];
    readonly unreadable: FoundProblem[];
    readonly skipped: FoundProblem[];
}
/** Lists a tree as {@link loadTree} does, and reads nothing. */
export declare function walkTree(root: string, reader: TreeReader): Promise<Walk>;
/** Where a name of a directory lies in the tree. */
export declare function pathIn(directory: string, name: string): string;
export {};
//# sourceMappingURL=load-tree.d.ts.map