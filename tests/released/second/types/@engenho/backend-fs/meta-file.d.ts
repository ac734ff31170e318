/** `{root}/_meta.json`: what kind of store this is, `{format_version, face_name}`. */
import type { DurableTree } from "./durable-tree.ts";
/** Its name in the root. */
export declare const metaFile = "_meta.json";
/** What the file says that matters here; keys beside these are left as they are. */
export interface StoreMeta {
    readonly faceName: string;
    /** The time of modification of the file, in microseconds; undefined of one that was not there yet. */
    readonly modified?: number;
}
/**
 * Reads the file; undefined if there is none.
 *
 * @throws BackendError `corrupt` if it is damaged, `unsupported` for another format version,
 * `conflict` if it is not a regular file.
 */
export declare function readMeta(root: string): Promise<StoreMeta | undefined>;
/**
 * Finds out whether its time can be set, which later only writes would, by setting what it is.
 *
 * @throws BackendError `permission_denied` where the file belongs to somebody else.
 */
export declare function claimMeta(tree: DurableTree, { modified }: StoreMeta): Promise<void>;
/** Writes the file of a new store, durably. */
export declare function writeMeta(tree: DurableTree, { faceName }: StoreMeta): Promise<void>;
//# sourceMappingURL=meta-file.d.ts.map