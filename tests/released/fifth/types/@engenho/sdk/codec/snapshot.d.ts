/** A whole store as bytes: a CBOR array of `[ref, envelope bytes]`. */
import type { SnapshotEntry } from "./snapshot-entry.ts";
/** Sorts entries by reference and encodes them as a deterministic snapshot. */
export declare function encodeSnapshot(entries: readonly SnapshotEntry[]): Uint8Array;
/**
 * Decodes a snapshot in any well-formed CBOR encoding and any entry order. The envelopes are not
 * parsed and may be views of `bytes`.
 *
 * @throws BackendError `corrupt`, with the byte offset if it is known.
 */
export declare function decodeSnapshot(bytes: Uint8Array): SnapshotEntry[];
//# sourceMappingURL=snapshot.d.ts.map