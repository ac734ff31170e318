/** Makes a PersistentVolume's reference to its claim valid in this cluster. */

import type { StoredEntry } from "@engenho/sdk";
import { dataOf } from "./api/api-error.ts";
import type { ObjectClient } from "./object-client.ts";
import { givenManifest } from "./objects/applied-manifest.ts";
import { type KubeObject, placeOf } from "./objects/kube-object.ts";
import { type Mapping, mappingAt } from "./objects/mapping.ts";
import type { Claim, Volume } from "./objects/volumes.ts";
import type { StoreParts } from "./store-parts.ts";

/** The manifest with a uid for the one that `appliedManifest` has dropped, if any is safe. */
export async function withLiveClaim(
  manifest: Mapping,
  entry: StoredEntry,
  volume: ObjectClient,
  parts: StoreParts,
): Promise<Mapping> {
  if (entry.ref.kind !== "PersistentVolume") return manifest;
  const uid = await uidOfClaim(entry, volume, parts);
  if (typeof uid !== "string") return manifest;
  const spec = new Map(mappingAt(manifest, "spec"));
  spec.set("claimRef", new Map(mappingAt(spec, "claimRef")).set("uid", uid));
  return new Map(manifest).set("spec", spec);
}

async function uidOfClaim(
  entry: StoredEntry,
  volume: ObjectClient,
  { client, prefix }: StoreParts,
): Promise<unknown> {
  const given = givenManifest(entry);
  const { namespace, name, uid } = Object.fromEntries(mappingAt(given, "spec", "claimRef"));
  if (typeof namespace !== "string" || typeof name !== "string" || !namespace || !name)
    return undefined;
  const live: Volume | undefined = await volume.get();
  const liveRef = live?.spec?.claimRef;
  const isSameClaim = liveRef?.namespace === namespace && liveRef.name === name;
  const claims = `/api/v1/namespaces/${encodeURIComponent(namespace)}/persistentvolumeclaims`;
  const response = await client.send({ path: `${claims}/${encodeURIComponent(name)}` });
  const isHidden = response.status === 403;
  const claim = isHidden ? undefined : (dataOf(response) as (KubeObject & Claim) | undefined);
  const namesVolume = claim?.spec?.volumeName === placeOf(entry.ref, prefix).name;
  if (claim !== undefined && claim.metadata.uid === uid) return uid;
  // This gives a lost claim its volume back.
  if (namesVolume && claim.metadata.deletionTimestamp === undefined) return claim.metadata.uid;
  // A volume that exists stays bound. It stays released unless the manifest clears the uid.
  if (isSameClaim && (uid || live?.status?.phase === "Bound")) return liveRef.uid;
  return keepsGivenUid(given, { isHidden }) ? uid : undefined;
}

/**
 * Whether a new volume keeps the uid in its given `claimRef`, so that no other claim gets it.
 *
 * @param claim `isHidden` if the user may not read it.
 */
export function keepsGivenUid(given: Mapping, claim: { readonly isHidden: boolean }): boolean {
  if (!mappingAt(given, "spec", "claimRef").get("uid")) return false;
  // The given uid may release the volume, which destroys nothing under this policy.
  const policy = mappingAt(given, "spec").get("persistentVolumeReclaimPolicy") ?? "Retain";
  const wasReleased = mappingAt(given, "status").get("phase") === "Released";
  return policy === "Retain" && (claim.isHidden || wasReleased);
}
