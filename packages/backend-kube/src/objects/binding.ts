/**
 * The field with which a claim names its volume, or a volume its claim. A restore adds it to a
 * manifest that lacks it. Every later apply must then send it too, or the server would remove it.
 */

import type { BoundVolume, ResourceRef } from "@engenho/sdk";
import { isStoreEntry } from "./field-sets.ts";
import type { KubeObject } from "./kube-object.ts";
import { type Mapping, mappingAt } from "./mapping.ts";
import type { Claim, Volume } from "./volumes.ts";

/** The names are those in the cluster. */
export type Binding =
  | { readonly field: "volumeName"; readonly volume: string }
  | { readonly field: "claimRef"; readonly namespace: string; readonly name: string };

const provisionerAnnotation = "volume.kubernetes.io/storage-provisioner";

/** The manifest with the binding, unless it has its own. */
export function withBinding(manifest: Mapping, binding: Binding | undefined): Mapping {
  if (binding === undefined || hasBinding(manifest, binding.field)) return manifest;
  const value =
    binding.field === "volumeName"
      ? binding.volume
      : new Map(Object.entries({ namespace: binding.namespace, name: binding.name }));
  const spec = new Map(mappingAt(manifest, "spec")).set(binding.field, value);
  return new Map(manifest).set("spec", spec);
}

export function hasBinding(manifest: Mapping, field: Binding["field"]): boolean {
  return Boolean(mappingAt(manifest, "spec").get(field));
}

/** The binding that the store has applied although this manifest lacks it. */
export function addedBinding(
  object: KubeObject,
  { kind }: ResourceRef,
  applied: Mapping,
): Binding | undefined {
  const binding = bindingOf(object, kind);
  if (binding === undefined || hasBinding(applied, binding.field)) return undefined;
  const owned = object.metadata.managedFields?.find(isStoreEntry)?.fieldsV1?.["f:spec"];
  return `f:${binding.field}` in Object(owned) ? binding : undefined;
}

/** The pair that a claim or a volume of the store is in. A released volume is in none. */
export function boundVolumeOf(
  object: KubeObject,
  ref: ResourceRef,
  prefix: string,
): BoundVolume | undefined {
  const binding = bindingOf(object, ref.kind);
  if (binding === undefined) return undefined;
  if (binding.field === "volumeName") {
    const isProvisioned = object.metadata.annotations?.[provisionerAnnotation] !== undefined;
    return { claim: ref, volume: binding.volume, ...(isProvisioned && { isProvisioned }) };
  }
  const phase = (object as Volume).status?.phase;
  if (phase === "Released" || phase === "Failed") return undefined;
  const namespace = binding.namespace.slice(prefix.length);
  const claim = { kind: "PersistentVolumeClaim", namespace, name: binding.name };
  return { claim, volume: object.metadata.name };
}

function bindingOf(object: KubeObject, kind: string): Binding | undefined {
  if (kind === "PersistentVolumeClaim") {
    const volume = (object as Claim).spec?.volumeName;
    return volume ? { field: "volumeName", volume } : undefined;
  }
  if (kind !== "PersistentVolume") return undefined;
  const { namespace, name } = (object as Volume).spec?.claimRef ?? {};
  return namespace && name ? { field: "claimRef", namespace, name } : undefined;
}
