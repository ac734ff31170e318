/** Decodes the snapshots that a backend returns. */

import { decodeEnvelope, decodeSnapshot, type Envelope, type SnapshotEntry } from "@engenho/sdk";
import { errorLine } from "../subject/error-line.ts";
import { violate } from "./assertions.ts";

export function readSnapshot(snapshot: Uint8Array): SnapshotEntry[] {
  return decoding(() => decodeSnapshot(snapshot));
}

export function readSnapshotEnvelope(envelope: Uint8Array): Envelope {
  return decoding(() => decodeEnvelope(envelope));
}

/** The decoders throw a BackendError, which a check would take for a rejection by the backend. */
function decoding<T>(decode: () => T): T {
  try {
    return decode();
  } catch (error) {
    const message = `\`snapshot\` returned bytes that other backends cannot read: ${errorLine(error)}`;
    return violate("SNAP-002", message);
  }
}
