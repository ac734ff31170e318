/**
 * Reads return live objects, which are reformatted and have a `status` that was never applied.
 *
 * Why this is correct: with `fidelity: "semantic"`, only the applied fields must be equal
 * (CORE-019). `native` still has the applied bytes (CORE-064).
 */

import { defineSubject } from "@engenho/conformance";
import {
  createInMemoryBackend,
  type ManifestValue,
  readJson,
  readYaml,
  type Resource,
  writeJson,
  writeYaml,
} from "@engenho/sdk";
import { readsWith, variantOf } from "./variants.ts";

const status: ManifestValue = new Map([["phase", "Kept"]]);

/** A payload that does not parse in the format that its envelope names is returned unchanged. */
function live(resource: Resource): Resource {
  const { format, body } = resource;
  if (format !== "yaml" && format !== "json") return resource;
  try {
    const applied = format === "yaml" ? readYaml(body) : readJson(body);
    if (!(applied instanceof Map)) return resource;
    const object = applied.has("status") ? applied : new Map([...applied, ["status", status]]);
    return { ...resource, body: format === "yaml" ? writeYaml(object) : writeJson(object) };
  } catch {
    return resource;
  }
}

export default defineSubject({
  name: "live objects",
  open: async () => {
    // Every read parses the body.
    const inner = await createInMemoryBackend({ capabilities: { maxBodyBytes: 65_536 } });
    return variantOf(inner, {
      ...readsWith(inner, live),
      capabilities: { ...inner.capabilities, fidelity: "semantic" },
    });
  },
});
