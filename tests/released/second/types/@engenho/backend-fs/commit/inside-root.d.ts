/** Looks at places below a root before they are used, so that no symbolic link leads out of it. */
import type { FileOperations } from "../file-operations.ts";
import { type TreeProblem } from "./tree-problem.ts";
/** A root and what it is reached with. Paths below it are relative, with `/`. */
export interface Place {
    /** Absolute, and no symbolic link. */
    readonly root: string;
    readonly operations: FileOperations;
    /** Where this is another file, the root is another too. Default: nobody looks. */
    readonly landmark?: Landmark | undefined;
}
/** A file that a root is known by, as long as somebody has it open. */
export interface Landmark {
    readonly path: string;
    /** As {@link FileOperations.identify} tells. */
    readonly identity: string | undefined;
}
/**
 * The problem if the root is not the one any more that was opened: it was moved away or removed, and what is
 * there now may be another handle's.
 */
export declare function lostRoot(place: Place): Promise<TreeProblem | undefined>;
/** Where a path lies for the system, and for messages. */
export declare function absolute({ root }: Pick<Place, "root">, path: string): string;
/** Whether a directory is there; a conflict if it or one that it lies in is anything else. */
export declare function hasDirectory(place: Place, directory: string): Promise<boolean>;
/** The same where it lies in one that was looked at. */
export declare function isDirectory(place: Place, directory: string): Promise<boolean>;
/** Whether a file is there, its directory given; a conflict if it is anything but a regular file. */
export declare function hasFile(place: Place, path: string): Promise<boolean>;
//# sourceMappingURL=inside-root.d.ts.map