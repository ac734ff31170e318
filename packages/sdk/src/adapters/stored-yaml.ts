/**
 * Reads stored YAML that an earlier release accepted with YAML 1.2 rules, which differ from those
 * of Kubernetes.
 */

import type { ResourceRef } from "../contract/index.ts";
import { manifestReference } from "./manifest-reference.ts";
import { DecimalNumber, type ManifestValue } from "./manifest-value.ts";
import { bodyText } from "./yaml/body-text.ts";
import type { MappingBuilder } from "./yaml/mapping-builder.ts";
import { NodeBuilder, type Properties } from "./yaml/node-builder.ts";
import { readSingleDocument } from "./yaml/read-yaml.ts";
import { ExplicitString, type Node, plainValue } from "./yaml/scalars.ts";

/**
 * Returns the reference of a stored body, reading plain scalars such as `no` and `0400` as strings.
 */
export function storedYamlReference(body: Uint8Array): ResourceRef {
  return manifestReference(readSingleDocument(new StoredNodeBuilder(bodyText(body))));
}

/** Neutralizes syntax that the earlier reader accepted and the current one rejects. */
const replacements: readonly (readonly [RegExp, string])[] = [
  [/^%(?!TAG[ \t])/gm, "#"], // Directives other than %TAG have no effect.
  [/^[ \t]+$/gm, ""], // Tabs on blank lines.
  [/(?<=[-?])\t/g, " "], // Tabs after indicators.
  [/[\u2028\u2029]/g, " "], // Not line breaks in YAML 1.2.
  [/\\(?:[\\/]|u[dD][89a-fA-F][\da-fA-F]{2})/g, "_"], // JSON-only escapes.
  [/(?<=[&*][\w./-]{0,64})[./]/g, "_"], // Dots and slashes in anchor names.
];

/**
 * Builds just enough to find the reference: every scalar is a string, and `<<` is an ordinary key.
 */
class StoredNodeBuilder extends NodeBuilder {
  constructor(text: string) {
    super(
      replacements.reduce((replaced, [found, by]) => replaced.replaceAll(found, () => by), text),
    );
  }

  override withProperties(properties: Properties | undefined, node: Node): Node {
    return super.withProperties(properties && { ...properties, tag: undefined }, node);
  }

  override value(node: Node): ManifestValue {
    if (node instanceof ExplicitString) return node.text;
    return typeof node === "string" && plainValue(node) === null ? null : node;
  }

  override put(mapping: MappingBuilder, key: Node, value: ManifestValue, start: number): void {
    const name = key instanceof ExplicitString ? key.text : key;
    if (typeof name !== "string" || !mapping.put(name, value, undefined))
      this.cursor.fail("keys must be unique strings", start);
  }
}

/**
 * Restores the kind, name and namespace from the reference where the current reader parses them as
 * booleans or numbers.
 */
export function withReference(
  manifest: ManifestValue,
  { kind, name, namespace }: ResourceRef,
): ManifestValue {
  if (!(manifest instanceof Map)) return manifest;
  const root = new Map(manifest as ReadonlyMap<string, ManifestValue>);
  // The part after the dot is the API group.
  restoreString(root, "kind", kind.split(".")[0]);
  const metadata = root.get("metadata");
  if (metadata instanceof Map) {
    const fields = new Map(metadata as ReadonlyMap<string, ManifestValue>);
    restoreString(fields, "name", name);
    restoreString(fields, "namespace", namespace);
    root.set("metadata", fields);
  }
  return root;
}

function restoreString(
  fields: Map<string, ManifestValue>,
  key: string,
  text: string | undefined,
): void {
  const value = fields.get(key);
  const isRetyped = typeof value === "boolean" || value instanceof DecimalNumber;
  if (isRetyped && text !== undefined) fields.set(key, text);
}
