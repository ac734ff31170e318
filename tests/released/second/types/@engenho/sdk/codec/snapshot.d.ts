/** A whole store as bytes: a CBOR array of `[ref, envelope bytes]`. */
import type { ResourceRef } from "../contract/index.ts";
/** One resource of a snapshot. */
export interface SnapshotEntry {
    /** The resource; its envelope has the same reference inside. */
    readonly ref: ResourceRef;
    /** What `encodeEnvelope` makes: the native form of the resource. */
    readonly envelope: Uint8Array;
}
/** The deterministic bytes of these entries, in snapshot order whatever order they come in. */
export declare function encodeSnapshot(entries: readonly SnapshotEntry[]): Uint8Array;
/**
 * Reads a snapshot in any well-formed spelling and any order. The envelopes may be views of `bytes`;
 * what they hold is not looked at.
 *
 * @throws BackendError `corrupt`, with the offset of the byte at fault where there is one.
 */
export declare function decodeSnapshot(bytes: Uint8Array): SnapshotEntry[];
//# sourceMappingURL=snapshot.d.ts.map