/** Reads a YAML configuration file and remembers line numbers for error messages. */

import type { ManifestValue } from "./manifest-value.ts";
import { bodyText } from "./yaml/body-text.ts";
import { DocumentReader } from "./yaml/document-reader.ts";
import type { MappingBuilder } from "./yaml/mapping-builder.ts";
import { NodeBuilder } from "./yaml/node-builder.ts";
import type { Node } from "./yaml/scalars.ts";

/** The result of {@link readSettings}. */
export interface Settings {
  /**
   * The non-empty documents. Every scalar stays a string, so a namespace can be called `007` or
   * `no`.
   */
  readonly documents: readonly ManifestValue[];
  /**
   * Returns the line of a key (by default the first key) of a mapping. Undefined for other values
   * and for merged keys.
   */
  lineOf(mapping: ManifestValue, key?: string): number | undefined;
}

/**
 * Reads a YAML configuration file, as opposed to a manifest.
 *
 * @throws BackendError `invalid_manifest` with line and column.
 */
export function readSettings(body: Uint8Array): Settings {
  const nodes = new SettingsNodeBuilder(bodyText(body));
  const reader = new DocumentReader(nodes);
  const documents: ManifestValue[] = [];
  for (let next = reader.next(); next !== undefined; next = reader.next())
    if (next !== "") documents.push(next);
  return {
    documents,
    lineOf(mapping, key) {
      const keys = nodes.offsets.get(mapping);
      const offset = key === undefined ? keys?.values().next().value : keys?.get(key);
      return offset === undefined ? undefined : reader.text.slice(0, offset).split("\n").length;
    },
  };
}

/** Keeps scalars as strings and records the offset of every key. */
class SettingsNodeBuilder extends NodeBuilder {
  readonly offsets = new Map<ManifestValue, Map<ManifestValue, number>>();

  override value(node: Node): ManifestValue {
    return typeof node === "string" ? node : super.value(node);
  }

  override put(mapping: MappingBuilder, key: Node, value: ManifestValue, start: number): void {
    super.put(mapping, key, value, start);
    this.offsets.getOrInsertComputed(mapping.members, () => new Map()).set(this.value(key), start);
  }
}
