/** Reads manifests, and says what is wrong with one. */

import {
  BackendError,
  createAdapterRegistry,
  decodeEnvelope,
  detectFormat,
  type ManifestValue,
  type StoredEntry,
} from "@engenho/sdk";

const registry = createAdapterRegistry();

/** A mapping of a manifest, in its order. */
export type Mapping = ReadonlyMap<string, ManifestValue>;

/** @throws BackendError `invalid_manifest` for a body that is neither YAML nor JSON. */
export function manifestOf({ ref, envelope }: StoredEntry): Mapping {
  const { format, payload } = decodeEnvelope(envelope);
  const written = format ?? detectFormat(payload, ref, registry);
  const adapter = written === undefined ? undefined : registry.find(written);
  if (adapter?.parse !== undefined) return asMapping(adapter.parse(payload), "the manifest");
  const reason = "systemd runs what is written in YAML or JSON, and this is neither";
  throw new BackendError("invalid_manifest", reason);
}

/** @throws BackendError `invalid_manifest` naming the field. */
export function asMapping(value: ManifestValue | undefined, field: string): Mapping {
  if (value instanceof Map) return value as Mapping;
  return refuse(field, "must be a mapping");
}

/** @throws BackendError `invalid_manifest`, always. A problem never has anything from a value in it. */
export function refuse(field: string, problem: string): never {
  throw new BackendError("invalid_manifest", `${field} ${problem}`, { field });
}

/** @throws BackendError `invalid_reference`: a namespace becomes part of the names of files. */
export function checkNamespace({ namespace }: StoredEntry["ref"], pattern: RegExp): void {
  if (namespace === undefined || pattern.test(namespace)) return;
  const reason = `a namespace must match ${pattern.source}`;
  throw new BackendError("invalid_reference", reason, { field: "namespace" });
}
