/** Maps a reference to `{kind}/{namespace|_cluster}/{name}.envelope` and back. */
import type { DamagedEntry, ResourceRef } from "@engenho/sdk";
/** The extension of every resource file. */
export declare const envelopeExtension = ".envelope";
/** The directory name used in place of a namespace for cluster-scoped resources. */
export declare const clusterDirectory = "_cluster";
/** The maximum length of a path segment in bytes on common Linux filesystems. */
export declare const segmentLimit = 255;
/** The maximum length of an encoded name. */
export declare const nameLimit: number;
/** A file and the resource that it holds. */
export interface PlacedFile {
    readonly path: string;
    readonly ref: ResourceRef;
    /** Whether the file is not at the resource's canonical path. */
    readonly isStray: boolean;
}
/** Where one root keeps its resources. This class is for disks that take every name as it is. */
export declare class Layout {
    /** The canonical path of a resource. */
    pathOf(ref: ResourceRef): string;
    /** Every path at which a resource may be stored. */
    possiblePaths(ref: ResourceRef): readonly string[];
    /** The fields of a reference that a path determines. */
    knownReference(path: string): DamagedEntry["known"];
    /** The one spelling that the store uses for a file that the disk has listed. */
    spell(path: string): string;
    /** Takes note of a file that was loaded, and returns it with the store's spelling of its path. */
    adoptFile<File extends PlacedFile>(file: File): File;
    /** Takes note of a corrupt file, and returns the store's spelling of its path. */
    adoptDamaged(path: string): string;
    /** Whether an unreadable file may hold this reference, judging by its path. */
    mayHold(path: string, ref: ResourceRef): boolean;
    /**
     * Whether a path can belong only to this reference: it is canonical, or determines every field.
     */
    isPlaceOf(path: string, ref: ResourceRef): boolean;
    /** Whether a resource could be stored below a directory. */
    mayBeBelow(ref: ResourceRef, directory: string): boolean;
    /** The reference fields shared by every resource below a directory. */
    knownBelow(directory: string): DamagedEntry["known"];
}
/**
 * The canonical path of a resource, relative to the root. No two references share a path. Every
 * segment is ASCII, so paths stay distinct on filesystems that normalise Unicode.
 *
 * @example
 * storePath({ kind: "Pod", name: "nginx", namespace: "default" }); // "Pod/default/nginx.envelope"
 * storePath({ kind: "Pod", name: "a/b" }); // "Pod/_cluster/a%2Fb.envelope"
 */
export declare function storePath(ref: ResourceRef): string;
/**
 * Every path at which a resource may be stored: the canonical one, and the Rust implementation's,
 * which does not encode names. There, a `/` in a name creates directories and an empty namespace
 * disappears.
 */
export declare function possiblePaths(ref: ResourceRef): readonly string[];
/**
 * The fields of a reference that a path determines; ambiguous fields are omitted. Extra directory
 * levels are read as slashes in the name. They could also be slashes in the namespace, but that
 * does not occur in practice.
 */
export declare function knownReference(path: string): DamagedEntry["known"];
/**
 * Encodes one field of a reference as a path segment. Letters, digits and `._:@-` are kept, except
 * for leading punctuation and a trailing dot; every other UTF-8 byte becomes `%XX`. A result longer
 * than `limit` is replaced by `%-` and the SHA-256 of the text in hex, which cannot collide with an
 * encoded name.
 *
 * @param text Non-empty, well-formed Unicode.
 */
export declare function encodeSegment(text: string, limit?: number): string;
/** A segment for any text. It has no capital letter, and is never the encoding of another text. */
export declare function hashedSegment(text: string): string;
/**
 * Decodes a segment. Returns undefined for a hash, or for anything that `encodeSegment` would not
 * produce.
 */
export declare function decodeSegment(segment: string): string | undefined;
//# sourceMappingURL=layout.d.ts.map