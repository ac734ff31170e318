/**
 * Tracks anchors and nesting depth, and limits both so that aliases cannot expand a small manifest
 * into a huge value.
 */
import type { Cursor } from "./cursor.ts";
import type { Node } from "./scalars.ts";
export interface Anchor {
    /** The anchored node. Undefined while the reader is still inside it. */
    node: Node | undefined;
    /** The node's length in characters, with aliases expanded. */
    size: number;
    /** The nesting depth within the node. */
    height: number;
}
export declare class Anchors {
    #private;
    constructor(cursor: Cursor);
    /** Forgets all anchors. They are scoped to one document. */
    clear(): void;
    /** Enters a collection, either directly or through an alias. */
    enter(levels?: number, start?: number): void;
    leave(levels?: number): void;
    /**
     * Consumes an anchor. Until `close` is called, `size` and `height` hold baselines, not final
     * values.
     */
    open(): Anchor;
    close(anchor: Anchor, node: Node): void;
    /** Consumes an alias and returns the node that it refers to. */
    alias(): Node;
}
//# sourceMappingURL=anchors.d.ts.map