/** Maps a reference to `{kind}/{namespace|_cluster}/{name}.envelope` and back. */

import { createHash } from "node:crypto";
import { posix } from "node:path";
import type { DamagedEntry, ResourceRef } from "@engenho/sdk";

/** The extension of every resource file. */
export const envelopeExtension = ".envelope";

/** The directory name used in place of a namespace for cluster-scoped resources. */
export const clusterDirectory = "_cluster";

/** The maximum length of a path segment in bytes on common Linux filesystems. */
export const segmentLimit = 255;

/** The maximum length of an encoded name. */
export const nameLimit: number = segmentLimit - envelopeExtension.length;

/** A file and the resource that it holds. */
export interface PlacedFile {
  readonly path: string;
  readonly ref: ResourceRef;
  /** Whether the file is not at the resource's canonical path. */
  readonly isStray: boolean;
}

/** Where one root keeps its resources. This class is for disks that take every name as it is. */
export class Layout {
  /** The canonical path of a resource. */
  pathOf(ref: ResourceRef): string {
    return storePath(ref);
  }

  /** Every path at which a resource may be stored. */
  possiblePaths(ref: ResourceRef): readonly string[] {
    return possiblePaths(ref);
  }

  /** The fields of a reference that a path determines. */
  knownReference(path: string): DamagedEntry["known"] {
    return knownReference(path);
  }

  /** The one spelling that the store uses for a file that the disk has listed. */
  spell(path: string): string {
    return path;
  }

  /** Takes note of a file that was loaded, and returns it with the store's spelling of its path. */
  adoptFile<File extends PlacedFile>(file: File): File {
    return file;
  }

  /** Takes note of a corrupt file, and returns the store's spelling of its path. */
  adoptDamaged(path: string): string {
    return path;
  }

  /** Whether an unreadable file may hold this reference, judging by its path. */
  mayHold(path: string, ref: ResourceRef): boolean {
    return this.possiblePaths(ref).includes(path) && !contradicts(this.knownReference(path), ref);
  }

  /**
   * Whether a path can belong only to this reference: it is canonical, or determines every field.
   */
  isPlaceOf(path: string, ref: ResourceRef): boolean {
    if (path === this.pathOf(ref)) return true;
    const known = this.knownReference(path);
    return Object.keys(known).length === 3 && !contradicts(known, ref);
  }

  /** Whether a resource could be stored below a directory. */
  mayBeBelow(ref: ResourceRef, directory: string): boolean {
    return this.possiblePaths(ref).some((path) => path.startsWith(`${directory}/`));
  }

  /** The reference fields shared by every resource below a directory. */
  knownBelow(directory: string): DamagedEntry["known"] {
    const { name: _, ...known } = this.knownReference(`${directory}/any${envelopeExtension}`);
    return known;
  }
}

/**
 * The canonical path of a resource, relative to the root. No two references share a path. Every
 * segment is ASCII, so paths stay distinct on filesystems that normalise Unicode.
 *
 * @example
 * storePath({ kind: "Pod", name: "nginx", namespace: "default" }); // "Pod/default/nginx.envelope"
 * storePath({ kind: "Pod", name: "a/b" }); // "Pod/_cluster/a%2Fb.envelope"
 */
export function storePath(ref: ResourceRef): string {
  const name = encodeSegment(ref.name, nameLimit);
  return `${storeDirectory(ref)}/${name}${envelopeExtension}`;
}

function storeDirectory({ kind, namespace }: ResourceRef): string {
  if (kind !== latest.kind || namespace !== latest.namespace) {
    const last = namespace === undefined ? clusterDirectory : encodeSegment(namespace);
    latest = { kind, namespace, directory: `${encodeSegment(kind)}/${last}` };
  }
  return latest.directory;
}

/**
 * Caches the last directory, because bulk operations visit many resources of one kind and namespace
 * in a row.
 */
let latest: { kind: string; namespace: string | undefined; directory: string } = {
  kind: "",
  namespace: undefined,
  directory: "",
};

/**
 * Every path at which a resource may be stored: the canonical one, and the Rust implementation's,
 * which does not encode names. There, a `/` in a name creates directories and an empty namespace
 * disappears.
 */
export function possiblePaths(ref: ResourceRef): readonly string[] {
  const verbatim = `${ref.kind}/${ref.namespace ?? clusterDirectory}/${ref.name}${envelopeExtension}`;
  return [storePath(ref), posix.normalize(verbatim)];
}

function contradicts(known: DamagedEntry["known"], ref: ResourceRef): boolean {
  const { kind = ref.kind, name = ref.name, namespace = ref.namespace ?? null } = known;
  return kind !== ref.kind || name !== ref.name || namespace !== (ref.namespace ?? null);
}

/**
 * The fields of a reference that a path determines; ambiguous fields are omitted. Extra directory
 * levels are read as slashes in the name. They could also be slashes in the namespace, but that
 * does not occur in practice.
 */
export function knownReference(path: string): DamagedEntry["known"] {
  const [kind, namespace, ...rest] = path.slice(0, -envelopeExtension.length).split("/");
  if (kind === undefined || namespace === undefined) return {};
  if (rest.length === 0) return { kind: unambiguousText(kind) };
  const known: { kind?: string; namespace?: string | null; name?: string } = {};
  const kindText = unambiguousText(kind);
  const namespaceText = namespace === clusterDirectory ? null : unambiguousText(namespace);
  const names = rest.map(unambiguousText);
  const nameText = names.includes(undefined) ? undefined : names.join("/");
  if (kindText !== undefined) known.kind = kindText;
  if (namespaceText !== undefined) known.namespace = namespaceText;
  if (nameText !== undefined) known.name = nameText;
  return known;
}

const plainText = /^[A-Za-z0-9][A-Za-z0-9._:@-]*$/;

/**
 * Encodes one field of a reference as a path segment. Letters, digits and `._:@-` are kept, except
 * for leading punctuation and a trailing dot; every other UTF-8 byte becomes `%XX`. A result longer
 * than `limit` is replaced by `%-` and the SHA-256 of the text in hex, which cannot collide with an
 * encoded name.
 *
 * @param text Non-empty, well-formed Unicode.
 */
export function encodeSegment(text: string, limit: number = segmentLimit): string {
  const encoded = plainText.test(text) && !text.endsWith(".") ? text : percentEncode(text);
  return encoded.length <= limit ? encoded : hashedSegment(text);
}

/** A segment for any text. It has no capital letter, and is never the encoding of another text. */
export function hashedSegment(text: string): string {
  return `%-${createHash("sha256").update(text, "utf8").digest("hex")}`;
}

function percentEncode(text: string): string {
  const bytes = new TextEncoder().encode(text);
  let encoded = "";
  for (const [index, byte] of bytes.entries()) {
    const character = String.fromCharCode(byte);
    const kept =
      index === 0
        ? /[A-Za-z0-9]/
        : index === bytes.length - 1
          ? /[A-Za-z0-9_:@-]/
          : /[A-Za-z0-9._:@-]/;
    encoded += kept.test(character)
      ? character
      : `%${byte.toString(16).toUpperCase().padStart(2, "0")}`;
  }
  return encoded;
}

/**
 * Decodes a segment. Returns undefined for a hash, or for anything that `encodeSegment` would not
 * produce.
 */
export function decodeSegment(segment: string): string | undefined {
  let text: string;
  try {
    text = decodeURIComponent(segment);
  } catch {
    return undefined;
  }
  return text !== "" && encodeSegment(text) === segment ? text : undefined;
}

/**
 * Decodes a segment, or returns undefined if the canonical and the Rust layout would read it
 * differently.
 */
function unambiguousText(segment: string): string | undefined {
  if (segment.startsWith("%-")) return undefined;
  const text = decodeSegment(segment);
  return text === undefined || text === segment ? segment : undefined;
}
