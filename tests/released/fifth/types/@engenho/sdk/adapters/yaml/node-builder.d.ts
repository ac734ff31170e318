/** The state that the YAML readers share, and the rules that turn nodes into keys and values. */
import { BackendError } from "../../contract/index.ts";
import { type ManifestValue } from "../manifest-value.ts";
import { type Anchor, Anchors } from "./anchors.ts";
import { Cursor } from "./cursor.ts";
import type { MappingBuilder } from "./mapping-builder.ts";
import { type Node } from "./scalars.ts";
import { TagHandles } from "./tags.ts";
/** A node's `&anchor`, `!tag` or both. */
export interface Properties {
    readonly start: number;
    readonly anchor: Anchor | undefined;
    readonly tag: string | undefined;
}
/**
 * Applies the typing rules of Kubernetes. Subclasses override `value`, `put` or `withProperties`.
 */
export declare class NodeBuilder {
    #private;
    readonly cursor: Cursor;
    readonly anchors: Anchors;
    tags: TagHandles;
    /** The offset of the most recent plain scalar, for error messages. */
    plainStart: number;
    /** Set when the source contains infinity or NaN, which other formats cannot represent. */
    notFinite: BackendError | undefined;
    constructor(text: string);
    /** Resets anchors and tag handles, which are scoped to one document. */
    startDocument(): void;
    readAlias(): Node;
    /** Consumes an anchor and a tag, in either order. Returns undefined if there is neither. */
    readProperties(): Properties | undefined;
    /** Applies the tag to a node and records it under its anchor. */
    withProperties(properties: Properties | undefined, node: Node): Node;
    /** Converts the most recently read node to a value. */
    value(node: Node): ManifestValue;
    /** Adds a member to a mapping. The key `<<` merges its value into the mapping. */
    put(mapping: MappingBuilder, key: Node, value: ManifestValue, start: number): void;
    /** Checks the length of the implicit key that runs from `start` to the cursor. */
    checkKeyLength(start: number): void;
}
//# sourceMappingURL=node-builder.d.ts.map