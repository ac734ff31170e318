/** Reads what may stand between brackets: texts, aliases, and lists and mappings in brackets of their own. */
import { NodeReader } from "./node-reader.ts";
import { type Node } from "./scalars.ts";
export declare class FlowReader extends NodeReader {
    #private;
    /** Reads a node without what may stand before it. */
    protected leaf(indent: number): Node;
}
//# sourceMappingURL=flow-reader.d.ts.map