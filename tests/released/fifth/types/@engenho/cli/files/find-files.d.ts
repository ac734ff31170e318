/** Expands the values of `-f` into file names, as kubectl does. */
/** Every directory store has this file. It is not a manifest. */
export declare const storeMarker = "_meta.json";
export interface FindOptions {
    /** Whether to descend into subdirectories. Default: false. */
    readonly recursive?: boolean;
    /**
     * Called with each directory argument that has manifests in subdirectories that were not read.
     */
    readonly onSkipped?: (directory: string) => void;
}
export interface FoundFile {
    readonly file: string;
    /** False for a file that was found in a directory. */
    readonly isNamed: boolean;
}
/**
 * Accepts files, directories, `-`, comma-separated lists and glob patterns.
 *
 * @throws BackendError `not_found` for a pattern that matches nothing.
 */
export declare function findFiles(values: readonly string[], options?: FindOptions): readonly FoundFile[];
/**
 * Yields the manifests and unit files of a directory in name order. Hidden entries, such as
 * `.github`, are skipped. Drop-ins are part of their units, so their directories are read at any
 * depth.
 */
export declare function walkManifestFiles(directory: string, depth: number): Generator<string>;
export declare function isDirectory(path: string): boolean;
export declare function isFile(path: string): boolean;
//# sourceMappingURL=find-files.d.ts.map