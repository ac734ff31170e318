/** Reads lists and mappings that stand by their indentation. */
import { FlowReader } from "./flow-reader.ts";
import type { Node } from "./scalars.ts";
export declare class BlockReader extends FlowReader {
    #private;
    /**
     * The node that comes next, if it stands further right than `indent`, the column of the collection that it is in.
     *
     * @param isMember Whether it is a member of a mapping, whose list may stand as far left as its keys.
     */
    protected node(indent: number, isMember: boolean): Node;
}
//# sourceMappingURL=block-reader.d.ts.map