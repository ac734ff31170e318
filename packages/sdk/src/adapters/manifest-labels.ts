/** Finds the labels of a manifest. */

import type { FormatAdapter } from "./format-adapter.ts";
import type { ManifestValue } from "./manifest-value.ts";
import { readYaml, readYamlAllowingNonFinite } from "./yaml/read-yaml.ts";

/**
 * Returns the string values in `metadata.labels`. A body that cannot be parsed (HCL, an opaque
 * payload) has no labels.
 */
export function manifestLabels(
  body: Uint8Array,
  adapter: FormatAdapter | undefined,
): ReadonlyMap<string, string> {
  let manifest: ManifestValue | undefined;
  try {
    // `readYaml` refuses infinity and NaN, which matter only to a translation.
    manifest =
      adapter?.parse === readYaml ? readYamlAllowingNonFinite(body) : adapter?.parse?.(body);
  } catch {
    return new Map();
  }
  const labels = fieldsOf(fieldsOf(fieldsOf(manifest).get("metadata")).get("labels"));
  const strings = [...labels].filter(
    (pair): pair is [string, string] => typeof pair[1] === "string",
  );
  // Copy the strings: in V8, a substring keeps the whole manifest text alive.
  return structuredClone(new Map(strings));
}

function fieldsOf(value: ManifestValue | undefined): ReadonlyMap<string, ManifestValue> {
  return value instanceof Map ? value : new Map();
}
