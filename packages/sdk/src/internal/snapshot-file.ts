/** The bytes of the command's snapshot files. */

import { Buffer } from "node:buffer";
import { createHash, type Hash } from "node:crypto";
import { notedFacts, notesFor } from "../codec/noted-facts.ts";
import { CatalogSnapshotError } from "../codec/catalog-snapshot-error.ts";
import { joinSteps } from "../codec/cbor-writer.ts";
import { nothingSeen } from "../codec/facts-text.ts";
import { sealedContentOf, unseal, unverifiedPayload } from "../codec/sealed-file.ts";
import { notesOf, withNotes } from "../codec/snapshot-notes.ts";
import { atOnce } from "../codec/steps.ts";
import { BackendError, type SnapshotFacts } from "../contract/index.ts";

export interface SnapshotFile {
  /** The snapshot without notes, as a backend of any author expects it. It is not yet decoded. */
  readonly bytes: Uint8Array;
  readonly facts: SnapshotFacts;
  readonly hash: "matches" | "differs" | "missing";
}

const hashLength = 32;

/** The most that Node reads from a file, or hashes, at once. */
export const maxFileBytes: number = 2 ** 31 - 1;

/**
 * Adds the hash and the facts to a snapshot that has at least one entry. Returns the pieces
 * of the file, which share the snapshot's memory.
 *
 * @throws BackendError `too_large` if `restore` could not read the file.
 */
export function encodeSnapshotFile(
  snapshot: Uint8Array,
  facts: SnapshotFacts,
): readonly Uint8Array[] {
  const zeros = new Uint8Array(hashLength);
  const [start, rest] = withNotes(snapshot, { ...notesFor(facts), hash: zeros });
  if (rest.length === 0) return [start];
  if (start.length + rest.length > maxFileBytes) {
    const fix = "back the store up into a new directory with engenho copy";
    throw new BackendError("too_large", `a snapshot file cannot exceed 2 GiB: ${fix}`);
  }
  // The hash is the file's first value, so no other run of zeros precedes it.
  const offset = Buffer.from(start).indexOf(zeros);
  const hole = start.subarray(offset, offset + hashLength);
  hole.set(hashAround(start, hole).update(rest).digest());
  return [start, rest];
}

/**
 * Reads a file of the command, a plain snapshot, or a sealed file of `saveSnapshot`.
 *
 * @param keepsNotes Saves a copy, for a caller that gives the bytes to no backend.
 * @throws BackendError `corrupt` or `unsupported` if it is none of these.
 */
export function decodeSnapshotFile(
  file: Uint8Array,
  { keepsNotes = false }: { readonly keepsNotes?: boolean } = {},
): SnapshotFile {
  const sealed = sealedContentOf(file) === undefined ? undefined : decodeSealed(file);
  const snapshot = sealed?.payload ?? file;
  const notes = notesOf(snapshot);
  const hash = sealed?.hash ?? verdictOn(file, notes.hash);
  const hasNotes = (notes.hash ?? notes.facts ?? notes.skippedKinds?.[0]) !== undefined;
  const bytes = hasNotes && !keepsNotes ? atOnce(joinSteps(withNotes(snapshot, {}))) : snapshot;
  try {
    return { bytes, facts: notedFacts(snapshot, notes), hash };
  } catch (error) {
    // What is left of a damaged file can still be restored.
    if (hash === "differs") return { bytes, facts: nothingSeen, hash };
    throw error;
  }
}

function verdictOn(file: Uint8Array, hash: Uint8Array | undefined): SnapshotFile["hash"] {
  if (hash === undefined) return "missing";
  return hashAround(file, hash).digest().equals(hash) ? "matches" : "differs";
}

function decodeSealed(file: Uint8Array): Pick<SnapshotFile, "hash"> & { payload: Uint8Array } {
  try {
    return { payload: unseal("backend", file), hash: "matches" };
  } catch (cause) {
    if (!CatalogSnapshotError.is(cause)) throw cause;
    if (cause.kind === "bad_magic") throw new BackendError("unsupported", cause.reason, { cause });
    return { payload: unverifiedPayload(file), hash: "differs" };
  }
}

/** Hashes every byte of the file except those of `hole`, which is a view of it. */
function hashAround(file: Uint8Array, hole: Uint8Array): Hash {
  const start = hole.byteOffset - file.byteOffset;
  return createHash("sha256")
    .update(file.subarray(0, start))
    .update(file.subarray(start + hole.length));
}
