/** The bytes of the command's snapshot files. */

import { createHash } from "node:crypto";
import { CatalogSnapshotError } from "../codec/catalog-snapshot-error.ts";
import { sealedContentOf, unseal, unverifiedPayload } from "../codec/sealed-file.ts";
import { notesOf, withNotes } from "../codec/snapshot-notes.ts";
import { BackendError } from "../contract/index.ts";

export interface SnapshotFile {
  /** The snapshot without notes, as a backend of any author expects it. It is not yet decoded. */
  readonly bytes: Uint8Array;
  readonly skippedKinds: readonly string[];
  readonly hash: "matches" | "differs" | "missing";
}

const hashLength = 32;

/** Adds the hash and the skipped kinds to a snapshot that has at least one entry. */
export function encodeSnapshotFile(
  snapshot: Uint8Array,
  skippedKinds: readonly string[],
): Uint8Array {
  const file = withNotes(snapshot, { skippedKinds, hash: new Uint8Array(hashLength) });
  const { hash } = notesOf(file);
  hash?.set(hashAround(file, hash));
  return file;
}

/**
 * Reads a file of the command, a plain snapshot, or a sealed file of `saveSnapshot`.
 *
 * @throws BackendError `corrupt` or `unsupported` if it is none of these.
 */
export function decodeSnapshotFile(file: Uint8Array): SnapshotFile {
  if (sealedContentOf(file) !== undefined) return decodeSealed(file);
  const { skippedKinds = [], hash } = notesOf(file);
  const bytes = hash === undefined && skippedKinds.length === 0 ? file : withNotes(file, {});
  if (hash === undefined) return { bytes, skippedKinds, hash: "missing" };
  return {
    bytes,
    skippedKinds,
    hash: hashAround(file, hash).equals(hash) ? "matches" : "differs",
  };
}

function decodeSealed(file: Uint8Array): SnapshotFile {
  try {
    return { bytes: unseal("backend", file), skippedKinds: [], hash: "matches" };
  } catch (cause) {
    if (!CatalogSnapshotError.is(cause)) throw cause;
    if (cause.kind === "bad_magic") throw new BackendError("unsupported", cause.reason, { cause });
    return { bytes: unverifiedPayload(file), skippedKinds: [], hash: "differs" };
  }
}

/** Hashes every byte of the file except those of `hole`, which is a view of it. */
function hashAround(file: Uint8Array, hole: Uint8Array): Buffer {
  const start = hole.byteOffset - file.byteOffset;
  return createHash("sha256")
    .update(file.subarray(0, start))
    .update(file.subarray(start + hole.length))
    .digest();
}
