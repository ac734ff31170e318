/**
 * Checks paths below a root before they are used, so that none leads through a symbolic link or
 * into another store.
 */
import type { FileOperations } from "../file-operations.ts";
import { type TreeProblem } from "./tree-problem.ts";
/** A root directory and the file operations used on it. Paths below it are relative and use `/`. */
export interface Place {
    /** An absolute path that is not a symbolic link. */
    readonly root: string;
    readonly operations: FileOperations;
    /** Used to detect that the root was replaced. Without it, there is no such check. */
    readonly sentinel?: Sentinel | undefined;
}
/** A file that identifies an open root: if its inode changes, the root was replaced. */
export interface Sentinel {
    readonly path: string;
    /** The result of {@link FileOperations.identify} when the root was opened. */
    readonly identity: string | undefined;
}
/**
 * Returns a problem if the root was moved or removed since it was opened. The directory now at that
 * path may belong to another handle.
 */
export declare function checkRootReplaced(place: Place): Promise<TreeProblem | undefined>;
/** The absolute path of a path below the root. */
export declare function absolute({ root }: Pick<Place, "root">, path: string): string;
/**
 * Whether this store has a directory. Those of an inner store do not count, so nothing is read or
 * removed there. Throws a conflict if it or an ancestor is not a directory.
 */
export declare function hasDirectory(place: Place, directory: string): Promise<boolean>;
/**
 * Like {@link hasDirectory}, for a directory that is about to be written to, and whose parent was
 * already checked. Throws a conflict if it is another store.
 */
export declare function isDirectory(place: Place, directory: string): Promise<boolean>;
/**
 * Whether a file exists in an already checked directory. Throws a conflict if it is not a regular
 * file.
 */
export declare function hasFile(place: Place, path: string): Promise<boolean>;
//# sourceMappingURL=inside-root.d.ts.map