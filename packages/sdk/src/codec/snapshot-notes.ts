/**
 * What the command's snapshot files say about themselves. These notes are extra keys in the first
 * entry's reference, where every release ignores unknown keys.
 */

import { CborReader } from "./cbor-reader.ts";
import { bytesHere, encodeUpToBytes, joinSteps } from "./cbor-writer.ts";
import { atOnce } from "./steps.ts";
import { readWireReference, wireReference } from "./wire-reference.ts";
import { snapshotCutShort } from "./snapshot-reader.ts";

export interface SnapshotNotes {
  /** The snapshot's facts, as JSON. */
  readonly facts?: string | undefined;
  /** The kinds that could not be read from the source. */
  readonly skippedKinds?: readonly string[] | undefined;
  /** The file's SHA-256. */
  readonly hash?: Uint8Array | undefined;
}

/**
 * Returns the snapshot with exactly these notes, in two pieces: a new start, and a view of the
 * rest. A copy would add a third to the memory of a backup. One without entries is unchanged.
 *
 * @throws BackendError `corrupt`
 */
export function withNotes(
  snapshot: Uint8Array,
  { hash, facts, skippedKinds = [] }: SnapshotNotes,
): readonly [start: Uint8Array, rest: Uint8Array] {
  const reader = atFirstReference(snapshot);
  if (reader === undefined) return [snapshot, new Uint8Array()];
  const before = snapshot.subarray(0, reader.offset);
  // The hash comes first, so that a damaged length of another field cannot swallow its key.
  const ref = {
    ...(hash !== undefined && { hash }),
    ...(wireReference(readWireReference(reader)) as object),
    ...(facts !== undefined && { facts }),
    ...(skippedKinds.length > 0 && { skippedKinds }),
  };
  const encoded = encodeUpToBytes([ref, bytesHere], 0).subarray(1, -1);
  return [atOnce(joinSteps([before, encoded])), snapshot.subarray(reader.offset)];
}

/**
 * Reads only as far as the first reference. `hash` is a view of the snapshot. It is empty if its
 * value is not a plain byte string, which no hash matches.
 *
 * @throws BackendError `corrupt`
 */
export function notesOf(snapshot: Uint8Array): SnapshotNotes {
  const reader = atFirstReference(snapshot);
  const skippedKinds: string[] = [];
  let hash: Uint8Array | undefined;
  let facts: string | undefined;
  reader?.readMap("ref", (key) => {
    if (key === "facts") return void (facts = reader.readText(key));
    if (key === "skippedKinds")
      return reader.readArray(key, () => void skippedKinds.push(reader.readText("a skipped kind")));
    if (key !== "hash") return reader.skipValue();
    const start = reader.skipBytes();
    if (start === -1) reader.skipValue();
    hash = snapshot.subarray(start === -1 ? reader.offset : start, reader.offset);
  });
  return { facts, skippedKinds, hash };
}

function atFirstReference(snapshot: Uint8Array): CborReader | undefined {
  const reader = new CborReader(snapshot, 0, snapshotCutShort);
  return reader.enterArray("the snapshot") && reader.enterArray("a snapshot entry")
    ? reader
    : undefined;
}
