/**
 * Makes a manifest's owner references valid in this cluster. They often carry uids from another
 * cluster or store, and the garbage collector deletes an object whose owners' uids do not exist.
 */

import type { ResourceRef } from "@engenho/sdk";
import { dataOf } from "./api/api-error.ts";
import type { Discovery } from "./api/discovery.ts";
import { collectionPath, splitApiVersion } from "./api/served-kinds.ts";
import { type KubeObject, type OwnerReference, placeOf } from "./objects/kube-object.ts";
import { type Mapping, mappingAt } from "./objects/mapping.ts";
import { ownersNamedIn } from "./objects/owners.ts";
import type { StoreParts } from "./store-parts.ts";

const metadataOnly = {
  accept: "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1,application/json",
};

/** An object that is being deleted counts as `gone`. */
export type LookUp =
  | { readonly state: "found"; readonly uid: string }
  | { readonly state: "gone" | "unknown"; readonly uid?: undefined };

/**
 * The manifest's references with each owner's real uid, found by kind and name. A reference to an
 * owner that cannot be found is left out. Undefined if the manifest has no valid list.
 */
export async function liveOwners(
  manifest: Mapping,
  dependent: ResourceRef,
  discovery: Discovery,
  parts: StoreParts,
): Promise<readonly Mapping[] | undefined> {
  const references = mappingAt(manifest, "metadata").get("ownerReferences");
  // The server gives the better error for a malformed list.
  if (!Array.isArray(references) || ownersNamedIn(manifest).length !== references.length)
    return undefined;
  await discovery.refresh();
  const resolved: Mapping[] = [];
  for (const reference of references as readonly Mapping[]) {
    const owner = Object.fromEntries(reference) as unknown as OwnerReference;
    // A uid that the user may not verify is not safe to write either.
    const { uid } = await lookUp(owner, dependent, discovery, parts);
    if (uid !== undefined) resolved.push(new Map(reference).set("uid", uid));
  }
  return resolved;
}

/** The manifest with these references in place of its own. Undefined changes nothing. */
export function withOwners(manifest: Mapping, owners: readonly Mapping[] | undefined): Mapping {
  if (owners === undefined) return manifest;
  const metadata = new Map(mappingAt(manifest, "metadata"));
  if (owners.length > 0) metadata.set("ownerReferences", owners);
  else metadata.delete("ownerReferences");
  return new Map(manifest).set("metadata", metadata);
}

/** Reads an object that is cluster-scoped, or in the namespace of `dependent`. */
export async function lookUp(
  { apiVersion, kind: objectKind, name: ownName }: OwnerReference,
  dependent: ResourceRef,
  discovery: Discovery,
  { client, prefix }: StoreParts,
): Promise<LookUp> {
  const { group } = splitApiVersion(apiVersion);
  const kind = discovery.latest.all.find(
    (each) => each.group === group && each.objectKind === objectKind,
  );
  // A cluster-scoped object cannot have a namespaced owner.
  if (kind === undefined || (kind.isNamespaced && dependent.namespace === undefined))
    return { state: "unknown" };
  const owner = { kind: kind.kind, name: ownName };
  const { name, namespace } = placeOf(
    kind.isNamespaced ? { ...dependent, ...owner } : owner,
    prefix,
  );
  const path = `${collectionPath(kind, namespace)}/${encodeURIComponent(name)}`;
  const response = await client.send({ path, headers: metadataOnly });
  if (response.status === 403) return { state: "unknown" };
  const metadata = (dataOf(response) as KubeObject | undefined)?.metadata;
  if (metadata === undefined || metadata.deletionTimestamp !== undefined) return { state: "gone" };
  return { state: "found", uid: metadata.uid };
}
