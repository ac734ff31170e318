/** The entry type shared by the snapshot reader and writer. */
import type { ResourceRef } from "../contract/index.ts";
/** One resource in a snapshot. */
export interface SnapshotEntry {
    /** The resource's reference. The envelope contains the same one. */
    readonly ref: ResourceRef;
    /** The resource's envelope, as `encodeEnvelope` returns it. */
    readonly envelope: Uint8Array;
}
//# sourceMappingURL=snapshot-entry.d.ts.map