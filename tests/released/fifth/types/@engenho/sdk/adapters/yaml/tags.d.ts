/** YAML tags, the directives that declare their handles, and their effect on scalars. */
import type { Cursor } from "./cursor.ts";
import { type Node } from "./scalars.ts";
/** The tag handles of one document and their prefixes. */
export declare class TagHandles {
    #private;
    /** Consumes a `%YAML` or `%TAG` directive. */
    declare(cursor: Cursor): void;
    /** Consumes a tag and returns its full name. */
    take(cursor: Cursor): string;
}
/**
 * Applies a tag to a scalar. Returns undefined if they do not match. Custom tags make any scalar a
 * string.
 */
export declare function withTag(tag: string, text: string): Node | undefined;
//# sourceMappingURL=tags.d.ts.map