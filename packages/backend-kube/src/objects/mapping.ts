/** The mappings of a parsed manifest. */

import type { ManifestValue } from "@engenho/sdk";

export type Mapping = ReadonlyMap<string, ManifestValue>;

/** The value if it is a mapping, or else an empty mapping. */
export function mappingOf(value: ManifestValue | undefined): Mapping {
  return value instanceof Map ? (value as Mapping) : new Map();
}

/** The mapping at a path of keys, or an empty mapping if there is none. */
export function mappingAt(root: Mapping, ...path: readonly string[]): Mapping {
  return path.reduce((mapping, key) => mappingOf(mapping.get(key)), root);
}
