/** Builds a mapping, detecting duplicate keys and applying merge keys (`<<`). */
import type { ManifestValue } from "../manifest-value.ts";
export declare class MappingBuilder {
    #private;
    readonly members: Map<string, ManifestValue>;
    /**
     * Adds a member. Returns false if the key is a duplicate or collides with a key of another type.
     *
     * @param raw The typed value of a non-string key; undefined for a string key.
     */
    put(key: string, value: ManifestValue, raw: unknown): boolean;
    /**
     * Merges a mapping, or a list of mappings in which the first wins. As in Kubernetes, and contrary
     * to the YAML specification, merged keys replace earlier keys. Returns false for any other value
     * or a key collision.
     */
    merge(value: ManifestValue): boolean;
}
//# sourceMappingURL=mapping-builder.d.ts.map