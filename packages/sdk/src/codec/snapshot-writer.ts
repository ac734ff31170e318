/** Writes a snapshot in steps, so that a large one does not block the event loop. */

import { bytesHere, encodeArrayHead, encodeUpToBytes, joinSteps } from "./cbor-writer.ts";
import type { SnapshotEntry } from "./snapshot-entry.ts";
import type { Steps } from "./steps.ts";
import { wireReference } from "./wire-reference.ts";

/** The number of entries to encode between pauses. It takes well under a millisecond. */
const entriesPerStep = 64;

/** Encodes entries that are already sorted by reference. */
export function* writeSnapshot(sorted: readonly SnapshotEntry[]): Steps<Uint8Array> {
  const pieces = [encodeArrayHead(sorted.length)];
  for (const [index, { ref, envelope }] of sorted.entries()) {
    pieces.push(encodeUpToBytes([wireReference(ref), bytesHere], envelope.length), envelope);
    if (index % entriesPerStep === 0) yield;
  }
  return yield* joinSteps(pieces);
}
