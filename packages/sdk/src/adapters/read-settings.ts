/** Reads a file of settings, whose user wants to know the line of each mistake. */

import type { ManifestValue } from "./manifest-value.ts";
import { bodyText } from "./yaml/body-text.ts";
import { DocumentReader } from "./yaml/document-reader.ts";
import type { MappingBuilder } from "./yaml/mapping-builder.ts";
import type { Node } from "./yaml/scalars.ts";

/** What {@link readSettings} finds. */
export interface Settings {
  /** Those that are not empty. Every scalar is a text, as it is written: a namespace may be called `007` or `no`. */
  readonly documents: readonly ManifestValue[];
  /** The line of a mapping's key, by default of its first one; undefined for what is no mapping, and for a merged key. */
  lineOf(mapping: ManifestValue, key?: string): number | undefined;
}

/**
 * Reads YAML that configures a tool, and is no manifest.
 *
 * @throws BackendError `invalid_manifest`, whose reason begins with line and column.
 */
export function readSettings(body: Uint8Array): Settings {
  const reader = new SettingsReader(bodyText(body));
  const documents: ManifestValue[] = [];
  for (let next = reader.next(); next !== undefined; next = reader.next())
    if (next !== "") documents.push(next);
  return {
    documents,
    lineOf(mapping, key) {
      const keys = reader.offsets.get(mapping);
      const offset = key === undefined ? keys?.values().next().value : keys?.get(key);
      return offset === undefined ? undefined : reader.text.slice(0, offset).split("\n").length;
    },
  };
}

class SettingsReader extends DocumentReader {
  readonly offsets = new Map<ManifestValue, Map<ManifestValue, number>>();

  protected override value(node: Node): ManifestValue {
    return typeof node === "string" ? node : super.value(node);
  }

  protected override put(
    mapping: MappingBuilder,
    key: Node,
    value: ManifestValue,
    start: number,
  ): void {
    super.put(mapping, key, value, start);
    const keys = this.offsets.get(mapping.members) ?? new Map<ManifestValue, number>();
    this.offsets.set(mapping.members, keys.set(this.value(key), start));
  }
}
