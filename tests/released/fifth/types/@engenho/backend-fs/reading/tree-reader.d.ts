/**
 * The interface for reading a tree. Paths are relative to the root and use `/`; "." is the root.
 */
import type { PackedFiles } from "./file-pack.ts";
import type { Listing } from "./listing.ts";
/**
 * Reads below a root. Both methods reject with `unavailable` or `closed` if no thread can run them.
 */
export interface TreeReader {
    /** Lists a directory. Rejects with the system error. */
    list(directory: string): Promise<Listing>;
    /**
     * Reads files from a directory: all of them, or as many of the first ones as fit in one message.
     *
     * @param limit The maximum size of each file in bytes.
     */
    read(directory: string, names: readonly string[], limit: number): Promise<PackedFiles>;
}
//# sourceMappingURL=tree-reader.d.ts.map