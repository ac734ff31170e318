/**
 * Cancels the unfinished deletion of a Namespace or CustomResourceDefinition that a restore keeps.
 */

import {
  decodeEnvelope,
  encodeEnvelope,
  type ManifestValue,
  readJson,
  readYaml,
  type SnapshotEntry,
  writeJson,
  writeYaml,
} from "@engenho/sdk";

/**
 * A server resumes the deletion of a container that has a `deletionTimestamp`, and would delete the
 * restored objects in it.
 *
 * @returns The entry without that mark, or undefined if it has none.
 */
export function cancelDeletion({ ref, envelope }: SnapshotEntry): SnapshotEntry | undefined {
  const manifest = manifestOf(envelope);
  if (!(manifest instanceof Map) || !(manifest.get("metadata") instanceof Map)) return undefined;
  const metadata = new Map<string, ManifestValue>(manifest.get("metadata"));
  if (!metadata.delete("deletionTimestamp")) return undefined;
  metadata.delete("deletionGracePeriodSeconds");
  const active = new Map<string, ManifestValue>(manifest).set("metadata", metadata);
  const format = decodeEnvelope(envelope).format === "json" ? "json" : "yaml";
  const payload = format === "json" ? writeJson(active) : writeYaml(active);
  return { ref, envelope: encodeEnvelope({ ref, format, payload }) };
}

/** Undefined if the payload is neither JSON nor YAML. */
export function manifestOf(envelope: Uint8Array): ManifestValue | undefined {
  const { format, payload } = decodeEnvelope(envelope);
  try {
    return format === "json" ? readJson(payload) : readYaml(payload);
  } catch {
    return undefined;
  }
}
