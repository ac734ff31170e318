/** Exposes a system's positions to readers. */
import type { Revision } from "../contract/index.ts";
import type { Position } from "./feed-event.ts";
import type { StoredEntry } from "./stored-entry.ts";
/**
 * Maps revisions to positions. Use it if the system has a counter that all handles share and that
 * never decreases, even after reopening. The driver's `load` must return a position.
 *
 * @example
 * createBackend(driver, { name: "etcd", positions: { of: (revision) => BigInt(revision) } });
 */
export interface PositionSource {
    /** Returns the position of the write that produced this revision. */
    of(revision: Revision): Position;
    /**
     * Returns the position of a write or restore that is becoming visible. It must exceed all earlier
     * list and event positions, and be at least that of every written entry. Required without
     * `changes`, and not allowed with it.
     */
    next?(): Position;
    /**
     * Reads the entries that a kind had at an earlier position, or returns undefined if the system no
     * longer has them. With it, clients of a face can continue their watches after its restart.
     */
    loadAt?(kind: string, position: Position, signal: AbortSignal | undefined): Promise<readonly StoredEntry[] | undefined>;
}
//# sourceMappingURL=positions.d.ts.map