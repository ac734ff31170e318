/** Finds the labels of a manifest. */

import type { FormatAdapter } from "./format-adapter.ts";
import type { ManifestValue } from "./manifest-value.ts";

/** The texts in `metadata.labels`. A body that cannot be read as a value has none: HCL, or whatever came in an envelope. */
export function manifestLabels(
  body: Uint8Array,
  adapter: FormatAdapter | undefined,
): ReadonlyMap<string, string> {
  let manifest: ManifestValue | undefined;
  try {
    manifest = adapter?.parse?.(body);
  } catch {
    return new Map();
  }
  const labels = fieldsOf(fieldsOf(fieldsOf(manifest).get("metadata")).get("labels"));
  const texts = [...labels].filter((pair): pair is [string, string] => typeof pair[1] === "string");
  // A copy: V8 would keep the manifest's whole text for a part of it.
  return structuredClone(new Map(texts));
}

function fieldsOf(value: ManifestValue | undefined): ReadonlyMap<string, ManifestValue> {
  return value instanceof Map ? value : new Map();
}
