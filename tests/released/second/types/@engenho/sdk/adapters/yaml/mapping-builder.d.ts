/** A mapping while it is read. */
import type { ManifestValue } from "../manifest-value.ts";
export declare class MappingBuilder {
    #private;
    readonly members: Map<string, ManifestValue>;
    /** Returns false for a key that the mapping has on its own already, or as another one. What is no text has a `raw` key. */
    put(key: string, value: ManifestValue, raw: unknown): boolean;
    /**
     * Puts in all that a mapping has, or each of a list, where the first one wins. Unlike the specification of YAML says, it
     * replaces keys that stand before it. Returns false for what is neither, and for keys as `put` does.
     */
    merge(value: ManifestValue): boolean;
}
//# sourceMappingURL=mapping-builder.d.ts.map