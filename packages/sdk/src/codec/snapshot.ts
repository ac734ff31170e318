/** A whole store as bytes: a CBOR array of `[ref, envelope bytes]`. */

import { compareReferences } from "../reference/index.ts";
import type { SnapshotEntry } from "./snapshot-entry.ts";
import { readSnapshot } from "./snapshot-reader.ts";
import { writeSnapshot } from "./snapshot-writer.ts";
import { atOnce } from "./steps.ts";

/** Sorts entries by reference and encodes them as a deterministic snapshot. */
export function encodeSnapshot(entries: readonly SnapshotEntry[]): Uint8Array {
  return atOnce(writeSnapshot(entries.toSorted((a, b) => compareReferences(a.ref, b.ref))));
}

/**
 * Decodes a snapshot in any well-formed CBOR encoding and any entry order. The envelopes are not
 * parsed and may be views of `bytes`.
 *
 * @throws BackendError `corrupt`, with the byte offset if it is known.
 */
export function decodeSnapshot(bytes: Uint8Array): SnapshotEntry[] {
  const entries: SnapshotEntry[] = [];
  const view = (start: number, end: number): Uint8Array => bytes.subarray(start, end);
  readSnapshot(bytes, view, ({ ref, envelope }) => void entries.push({ ref, envelope }));
  return entries;
}
