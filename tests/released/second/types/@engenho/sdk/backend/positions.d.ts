/** What it takes to show a system's positions to readers. */
import type { Revision } from "../contract/index.ts";
import type { Position } from "./feed-event.ts";
/**
 * For a system whose count is the same for every handle and never falls, also after reopening. The driver's `load` gives a position.
 *
 * @example
 * createBackend(driver, { name: "etcd", positions: { of: (revision) => BigInt(revision) } });
 */
export interface PositionSource {
    /** The position of the write that has made this revision. */
    of(revision: Revision): Position;
    /**
     * For a driver without `changes`, and only for such a one: called as a write or restore becomes visible. Higher than every position
     * of a list or event so far, and no lower than that of anything written.
     */
    next?(): Position;
}
//# sourceMappingURL=positions.d.ts.map