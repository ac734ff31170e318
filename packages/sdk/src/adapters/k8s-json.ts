/** Kubernetes manifests in JSON. */

import type { FormatAdapter } from "./format-adapter.ts";
import { readJson } from "./json-reader.ts";
import { writeJson } from "./json-writer.ts";
import { manifestReference } from "./manifest-reference.ts";

/** The adapter for strict JSON (RFC 8259). It rejects duplicate keys and keeps numbers exact. */
export const k8sJson: FormatAdapter = Object.freeze({
  name: "k8s-json",
  format: "json",
  reference: (body: Uint8Array) => manifestReference(readJson(body)),
  parse: readJson,
  print: writeJson,
});
