/** Reads what stands before a node of any kind, and says what a node is as a key and as a value. */
import { BackendError } from "../../contract/index.ts";
import { type ManifestValue } from "../manifest-value.ts";
import { type Anchor, Anchors } from "./anchors.ts";
import { Cursor } from "./cursor.ts";
import type { MappingBuilder } from "./mapping-builder.ts";
import { type Node } from "./scalars.ts";
import { TagHandles } from "./tags.ts";
/** What stands before a node: `&anchor`, `!tag` or both. */
export interface Properties {
    readonly start: number;
    readonly anchor: Anchor | undefined;
    readonly tag: string | undefined;
}
export declare class NodeReader extends Cursor {
    protected readonly anchors: Anchors;
    protected tags: TagHandles;
    /** Where the last text without quotes began. */
    protected plainStart: number;
    /** What the last alias stood for. */
    protected aliased: Node | undefined;
    /** Why the documents so far cannot be translated: no other format has infinity and NaN. */
    notFinite: BackendError | undefined;
    protected properties(): Properties | undefined;
    /** The node with what stands before it. */
    protected withProperties(properties: Properties | undefined, node: Node): Node;
    /** The last node that was read, as a value. */
    protected value(node: Node): ManifestValue;
    /** Puts a member into a mapping; `<<` puts in what its value has. */
    protected put(mapping: MappingBuilder, key: Node, value: ManifestValue, start: number): void;
    /** Checks a key that began at `start` and whose colon stands here. */
    protected checkKeyLength(start: number): void;
}
//# sourceMappingURL=node-reader.d.ts.map