/**
 * Makes a manifest's owner references valid in this cluster. They often carry uids from another
 * cluster or store, and the garbage collector deletes an object whose owners' uids do not exist.
 */

import type { ManifestValue, ResourceRef } from "@engenho/sdk";
import { dataOf } from "./api/api-error.ts";
import type { Discovery } from "./api/discovery.ts";
import { collectionPath, splitApiVersion } from "./api/served-kinds.ts";
import { type KubeObject, placeOf } from "./objects/kube-object.ts";
import { type Mapping, mappingOf } from "./objects/mapping.ts";
import { ownersNamedIn } from "./objects/owners.ts";
import type { StoreParts } from "./store-parts.ts";

const metadataOnly = {
  accept: "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1,application/json",
};

/**
 * The manifest with each owner's real uid, found by kind and name. A reference to an owner that
 * cannot be found is left out.
 */
export async function withLiveOwners(
  manifest: Mapping,
  dependent: ResourceRef,
  discovery: Discovery,
  parts: StoreParts,
): Promise<Mapping> {
  const metadata = new Map(mappingOf(manifest.get("metadata")));
  const references = metadata.get("ownerReferences");
  // The server gives the better error for a malformed list.
  if (!Array.isArray(references) || ownersNamedIn(manifest).length !== references.length)
    return manifest;
  await discovery.refresh();
  const resolved: ManifestValue[] = [];
  for (const reference of references as readonly Mapping[]) {
    const uid = await uidOfOwner(reference, dependent, discovery, parts);
    if (uid !== undefined) resolved.push(new Map(reference).set("uid", uid));
  }
  if (resolved.length > 0) metadata.set("ownerReferences", resolved);
  else metadata.delete("ownerReferences");
  return new Map(manifest).set("metadata", metadata);
}

async function uidOfOwner(
  reference: Mapping,
  dependent: ResourceRef,
  discovery: Discovery,
  { client, prefix }: StoreParts,
): Promise<string | undefined> {
  const { group } = splitApiVersion(reference.get("apiVersion") as string);
  const kind = discovery.latest.all.find(
    (each) => each.group === group && each.objectKind === reference.get("kind"),
  );
  // A cluster-scoped object cannot have a namespaced owner.
  if (kind === undefined || (kind.isNamespaced && dependent.namespace === undefined))
    return undefined;
  const owner = { kind: kind.kind, name: reference.get("name") as string };
  const { name, namespace } = placeOf(
    kind.isNamespaced ? { ...dependent, ...owner } : owner,
    prefix,
  );
  const path = `${collectionPath(kind, namespace)}/${encodeURIComponent(name)}`;
  const response = await client.send({ path, headers: metadataOnly });
  // A uid that the user may not verify is not safe to write.
  if (response.status === 403) return undefined;
  const metadata = (dataOf(response) as KubeObject | undefined)?.metadata;
  return metadata?.deletionTimestamp === undefined ? metadata?.uid : undefined;
}
