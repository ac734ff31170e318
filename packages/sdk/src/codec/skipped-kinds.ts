/**
 * Records in a snapshot the kinds that could not be read from its source. They are an extra key in
 * the first entry's reference, where every release ignores unknown keys.
 */

import { CborReader } from "./cbor-reader.ts";
import { bytesHere, encodeArrayHead, encodeUpToBytes, joinSteps } from "./cbor-writer.ts";
import { decodeSnapshot, encodeSnapshot } from "./snapshot.ts";
import { atOnce } from "./steps.ts";
import { wireReference } from "./wire-reference.ts";

/** Returns the snapshot with these kinds recorded. Without kinds or entries, it is unchanged. */
export function withSkippedKinds(snapshot: Uint8Array, kinds: readonly string[]): Uint8Array {
  const [first, ...others] = kinds.length === 0 ? [] : decodeSnapshot(snapshot);
  if (first === undefined) return snapshot;
  const ref = { ...(wireReference(first.ref) as object), skippedKinds: kinds };
  const pieces = [
    encodeArrayHead(others.length + 1),
    encodeUpToBytes([ref, bytesHere], first.envelope.length),
    first.envelope,
    encodeSnapshot(others).subarray(encodeArrayHead(others.length).length),
  ];
  return atOnce(joinSteps(pieces));
}

/**
 * Returns the kinds that {@link withSkippedKinds} has recorded, if any.
 *
 * @throws BackendError `corrupt`
 */
export function skippedKindsOf(snapshot: Uint8Array): string[] {
  const reader = new CborReader(snapshot);
  const kinds: string[] = [];
  const readReferenceKey = (key: string): void => {
    if (key !== "skippedKinds") return reader.skipValue();
    reader.readArray(key, () => void kinds.push(reader.readText("a skipped kind")));
  };
  reader.readArray("the snapshot", (entry) => {
    if (entry > 0) return reader.skipValue();
    reader.readArray("a snapshot entry", (item) => {
      if (item === 0) reader.readMap("ref", readReferenceKey);
      else reader.skipValue();
    });
  });
  return kinds;
}
