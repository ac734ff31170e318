/** Turns a stored entry into the manifest that the server should have. */

import { BackendError, createAdapterRegistry, decodeEnvelope, detectFormat } from "@engenho/sdk";
import type { ManifestValue, StoredEntry } from "@engenho/sdk";
import { type ServedKind, splitApiVersion } from "../api/served-kinds.ts";
import { type Mapping, mappingOf } from "./mapping.ts";

const registry = createAdapterRegistry();

/** Metadata that only the server sets. Manifests exported from a cluster contain it. */
export const serverMetadata: ReadonlySet<string> = new Set([
  "creationTimestamp",
  "deletionGracePeriodSeconds",
  "deletionTimestamp",
  "generation",
  "managedFields",
  "resourceVersion",
  "selfLink",
  "uid",
]);

export const tokenSecretType = "kubernetes.io/service-account-token";

/** The uid of the ServiceAccount that a Secret's token was issued for. */
export const accountUidAnnotation = "kubernetes.io/service-account.uid";

/**
 * The entry's manifest without the fields that the server sets.
 *
 * @throws BackendError `invalid_manifest` or `unsupported_format` if the entry is not a YAML or
 *   JSON manifest.
 */
export function appliedManifest(entry: Pick<StoredEntry, "ref" | "envelope">): Mapping {
  const { kind } = entry.ref;
  const manifest = new Map(givenManifest(entry));
  manifest.delete("status");
  const metadata = new Map(mappingOf(manifest.get("metadata")));
  for (const field of serverMetadata) metadata.delete(field);
  manifest.set("metadata", metadata);
  if (kind === "Secret") encodeStringData(manifest);
  // The token controller deletes a Secret that names an account uid from another cluster. It fills
  // in a missing one.
  if (kind === "Secret" && manifest.get("type") === tokenSecretType)
    dropAnnotation(metadata, accountUidAnnotation);
  if (kind === "PersistentVolume") dropClaimUid(manifest);
  // With this mark, a new claim is `Lost` instead of being bound.
  if (kind === "PersistentVolumeClaim") dropAnnotation(metadata, "pv.kubernetes.io/bind-completed");
  return manifest;
}

/** The entry's manifest as it was given. It throws like `appliedManifest`. */
export function givenManifest({ ref, envelope }: Pick<StoredEntry, "ref" | "envelope">): Mapping {
  const { payload, format = detectFormat(payload, ref, registry) } = decodeEnvelope(envelope);
  const adapter = format === "yaml" || format === "json" ? registry.select(format) : undefined;
  const value = adapter?.parse?.(payload);
  if (value instanceof Map) return value as Mapping;
  const reason = `a cluster accepts only YAML and JSON manifests, not ${format ?? "raw bytes"}`;
  throw new BackendError("unsupported_format", reason);
}

/**
 * Server-side apply never removes a key that came from `stringData`, so such keys are sent as
 * `data`.
 */
function encodeStringData(secret: Map<string, ManifestValue>): void {
  const strings = mappingOf(secret.get("stringData"));
  if (strings.size === 0) return;
  const data = new Map(mappingOf(secret.get("data")));
  for (const [key, value] of strings)
    data.set(key, typeof value === "string" ? Buffer.from(value).toString("base64") : value);
  secret.set("data", data);
  secret.delete("stringData");
}

function dropAnnotation(metadata: Map<string, ManifestValue>, key: string): void {
  const annotations = new Map(mappingOf(metadata.get("annotations")));
  if (annotations.delete(key)) metadata.set("annotations", annotations);
}

/**
 * The cluster releases a volume that names a claim's uid from another cluster, and may then destroy
 * its disk. Without the uid, the volume is reserved for the claim of that name.
 */
function dropClaimUid(volume: Map<string, ManifestValue>): void {
  const spec = new Map(mappingOf(volume.get("spec")));
  const claimRef = new Map(mappingOf(spec.get("claimRef")));
  if (!claimRef.delete("uid")) return;
  claimRef.delete("resourceVersion");
  volume.set("spec", spec.set("claimRef", claimRef));
}

export function apiVersionOf(manifest: Mapping): ReturnType<typeof splitApiVersion> {
  return splitApiVersion(manifest.get("apiVersion") as string);
}

/**
 * The version that a manifest is written in.
 * @throws BackendError `invalid_manifest` if the server does not serve it.
 */
export function servedVersionOf(manifest: Mapping, { kind, versions }: ServedKind): string {
  const { version } = apiVersionOf(manifest);
  if (versions.includes(version)) return version;
  const reason = `the cluster serves ${kind} in ${versions.join(", ")}, not in ${version}; change apiVersion`;
  throw new BackendError("invalid_manifest", reason, { field: "apiVersion" });
}
