/** Reads a snapshot one entry at a time, so that callers need not hold all entries in memory. */

import { BackendError, type ResourceRef } from "../contract/index.ts";
import { CborReader } from "./cbor-reader.ts";
import type { SnapshotEntry } from "./snapshot-entry.ts";
import { readWireReference, type EncodedReference } from "./wire-reference.ts";

/** A damaged length looks the same as a missing end. */
export const snapshotCutShort =
  "the snapshot is incomplete or damaged, so copy it again or use another backup: it ends too early";

/** Returns a range of the snapshot as an envelope, either as a view or as a copy. */
export type TakeBytes = (start: number, end: number) => Uint8Array;

/** A snapshot entry, with the position of its encoded reference. */
export interface ReadEntry extends SnapshotEntry, EncodedReference {}

/**
 * Like `decodeSnapshot`, but calls `visit` for each entry. It may throw after some entries have
 * been visited.
 */
export function readSnapshot(
  bytes: Uint8Array,
  take: TakeBytes,
  visit: (entry: ReadEntry) => void,
  origin: number = 0,
): void {
  const reader = new CborReader(bytes, origin, snapshotCutShort);
  let previous: ResourceRef | undefined;
  reader.readArray("the snapshot", (index) => {
    const entry = reader.skipIf(arrayOfTwo)
      ? readPair(reader, bytes, take, previous)
      : readAny(reader, bytes, take, index);
    previous = entry.ref;
    visit(entry);
  });
  reader.end();
}

const arrayOfTwo = Uint8Array.of(0x82);

/**
 * The fast path for a canonical entry. In a sorted snapshot, kind and namespace usually repeat the
 * previous entry's.
 */
function readPair(
  reader: CborReader,
  source: Uint8Array,
  take: TakeBytes,
  previous: ResourceRef | undefined,
): ReadEntry {
  const start = reader.offset;
  const ref = readWireReference(reader, previous);
  const end = reader.offset;
  return { ref, source, start, end, envelope: readEnvelopeBytes(reader, take) };
}

/** The general path, for an entry whose array head is not the canonical one for two items. */
function readAny(
  reader: CborReader,
  source: Uint8Array,
  take: TakeBytes,
  entry: number,
): ReadEntry {
  let ref: ResourceRef | undefined;
  let envelope: Uint8Array | undefined;
  let start = 0;
  let end = 0;
  reader.readArray("a snapshot entry", (index) => {
    if (index === 0) {
      start = reader.offset;
      ref = readWireReference(reader);
      end = reader.offset;
    } else if (index === 1) envelope = readEnvelopeBytes(reader, take);
    else reader.fail("a snapshot entry has more than two items");
  });
  if (ref !== undefined && envelope !== undefined) return { ref, source, start, end, envelope };
  throw new BackendError("corrupt", `snapshot entry ${entry} has fewer than two items`);
}

function readEnvelopeBytes(reader: CborReader, take: TakeBytes): Uint8Array {
  const start = reader.skipBytes();
  if (start !== -1) return take(start, reader.offset);
  return new Uint8Array(reader.readBytes("a snapshot entry's envelope"));
}
