/** Reads a YAML body that holds one manifest. */

import { BackendError } from "../../contract/index.ts";
import type { ManifestValue } from "../manifest-value.ts";
import { bodyText } from "./body-text.ts";
import { DocumentReader } from "./document-reader.ts";
import { NodeBuilder } from "./node-builder.ts";

/**
 * Parses one YAML document as Kubernetes does.
 *
 * @throws BackendError `invalid_manifest` if the body is not exactly one valid document;
 * `unsupported_format` if it contains infinity or NaN, which other formats cannot represent.
 */
export function readYaml(body: Uint8Array): ManifestValue {
  const nodes = new NodeBuilder(bodyText(body));
  const value = readSingleDocument(nodes);
  if (nodes.notFinite !== undefined) throw nodes.notFinite;
  return value;
}

/** Like `readYaml`, but allows infinity and NaN. Use it when the value will not be translated. */
export function readYamlAllowingNonFinite(body: Uint8Array): ManifestValue {
  return readSingleDocument(new NodeBuilder(bodyText(body)));
}

/** Reads the only non-empty document of a source. Returns null if all documents are empty. */
export function readSingleDocument(nodes: NodeBuilder): ManifestValue {
  const reader = new DocumentReader(nodes);
  const documents: ManifestValue[] = [];
  for (let next = reader.next(); next !== undefined; next = reader.next()) documents.push(next);
  if (documents.length === 0) {
    throw new BackendError("invalid_manifest", "the body contains no YAML document");
  }
  // `helm template` prints documents that contain only a comment.
  const nonEmpty = documents.filter((document) => document !== null);
  if (nonEmpty.length > 1) {
    throw new BackendError(
      "invalid_manifest",
      `the body contains ${nonEmpty.length} YAML documents: split it with readManifests and apply each one`,
    );
  }
  return nonEmpty[0] ?? null;
}
