/** Reads YAML without giving types to its unquoted scalars. */

import type { ManifestValue } from "../manifest-value.ts";
import { bodyText } from "./body-text.ts";
import { NodeBuilder } from "./node-builder.ts";
import { readSingleDocument } from "./read-yaml.ts";
import { type Node, plainValue } from "./scalars.ts";

/**
 * Like `readYaml`, but an unquoted boolean or number, such as `on` or `0100`, is the string that
 * was typed.
 */
export function readYamlAsTyped(body: Uint8Array): ManifestValue {
  return readSingleDocument(new TypedTextBuilder(bodyText(body)));
}

class TypedTextBuilder extends NodeBuilder {
  override value(node: Node): ManifestValue {
    return typeof node === "string" && plainValue(node) !== null ? node : super.value(node);
  }
}
