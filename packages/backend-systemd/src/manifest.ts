/** Parses manifests and reports invalid fields. */

import {
  BackendError,
  createAdapterRegistry,
  decodeEnvelope,
  detectFormat,
  type ManifestValue,
  type StoredEntry,
} from "@engenho/sdk";

const registry = createAdapterRegistry();

/** A mapping in a manifest, with its keys in their original order. */
export type Mapping = ReadonlyMap<string, ManifestValue>;

/** @throws BackendError `invalid_manifest` for a body that is neither YAML nor JSON. */
export function manifestOf({ ref, envelope }: StoredEntry): Mapping {
  const { format, payload } = decodeEnvelope(envelope);
  const actualFormat = format ?? detectFormat(payload, ref, registry);
  const adapter = actualFormat === undefined ? undefined : registry.find(actualFormat);
  if (adapter?.parse !== undefined) return asMapping(adapter.parse(payload), "the manifest");
  const reason = "the manifest must be in YAML or JSON";
  throw new BackendError("invalid_manifest", reason);
}

/** @throws BackendError `invalid_manifest` naming the field. */
export function asMapping(value: ManifestValue | undefined, field: string): Mapping {
  if (value instanceof Map) return value as Mapping;
  return refuse(field, "must be a mapping");
}

/**
 * Throws a BackendError `invalid_manifest`. `problem` must not quote the field's value, which may
 * be a secret.
 */
export function refuse(field: string, problem: string): never {
  throw new BackendError("invalid_manifest", `${field} ${problem}`, { field });
}

/**
 * @throws BackendError `invalid_reference` if the namespace does not match. It becomes part of file
 *   names.
 */
export function checkNamespace({ namespace }: StoredEntry["ref"], pattern: RegExp): void {
  if (namespace === undefined || pattern.test(namespace)) return;
  const reason = `a namespace must match ${pattern.source}`;
  throw new BackendError("invalid_reference", reason, { field: "namespace" });
}
