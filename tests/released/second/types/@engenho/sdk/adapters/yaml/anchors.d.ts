/** What anchors name and how deep collections stand, both bounded: no small manifest is a huge or endless value. */
import type { Cursor } from "./cursor.ts";
import type { Node } from "./scalars.ts";
export interface Anchor {
    /** What it names; undefined while the reader is still inside it. */
    node: Node | undefined;
    /** How much text it stands for, with what aliases in it stand for. */
    size: number;
    /** How many collections stand inside one another in it. */
    height: number;
}
export declare class Anchors {
    #private;
    constructor(cursor: Cursor);
    /** Forgets the names: they hold for one document. */
    clear(): void;
    /** Goes into a collection, or into one that an alias stands for. */
    enter(levels?: number, start?: number): void;
    leave(levels?: number): void;
    /** Takes the anchor here. Until it is closed, its size and height hold what they are counted from. */
    open(): Anchor;
    close(anchor: Anchor, node: Node): void;
    /** Takes the alias here, and returns what it stands for. */
    alias(): Node;
}
//# sourceMappingURL=anchors.d.ts.map