/** Kubernetes manifests in YAML. */

import type { FormatAdapter } from "./format-adapter.ts";
import { manifestReference } from "./manifest-reference.ts";
import { readYaml, readYamlAllowingNonFinite } from "./yaml/read-yaml.ts";
import { writeYaml } from "./yaml/write-yaml.ts";

/**
 * The adapter for YAML as kubectl reads it. A body holds one document; empty documents are ignored.
 */
export const k8sYaml: FormatAdapter = Object.freeze({
  name: "k8s-yaml",
  format: "yaml",
  reference: (body: Uint8Array) => manifestReference(readYamlAllowingNonFinite(body)),
  parse: readYaml,
  print: writeYaml,
});
