/** The mappings of a parsed manifest. */
import type { ManifestValue } from "@engenho/sdk";
export type Mapping = ReadonlyMap<string, ManifestValue>;
/** The value if it is a mapping, or else an empty mapping. */
export declare function mappingOf(value: ManifestValue | undefined): Mapping;
/** The mapping at a path of keys, or an empty mapping if there is none. */
export declare function mappingAt(root: Mapping, ...path: readonly string[]): Mapping;
//# sourceMappingURL=mapping.d.ts.map