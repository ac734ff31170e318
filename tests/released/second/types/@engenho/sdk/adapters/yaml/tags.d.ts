/** Tags: their names, the directives that change them, and what they make of a text. */
import type { Cursor } from "./cursor.ts";
import { type Node } from "./scalars.ts";
/** The handles of one document, and what they stand for. */
export declare class TagHandles {
    #private;
    /** Takes the directive that stands here. */
    declare(cursor: Cursor): void;
    /** Takes the tag that stands here, and returns its whole name. */
    take(cursor: Cursor): string;
}
/** What a text is by its tag; undefined where it cannot have the tag. Tags that are not YAML's own make a text of anything. */
export declare function withTag(tag: string, text: string): Node | undefined;
//# sourceMappingURL=tags.d.ts.map