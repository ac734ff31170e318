/** Binds each claim and volume that a restore creates as they were bound in the source. */

import { type BoundVolume, referenceKey, type StoredEntry } from "@engenho/sdk";
import { apiError } from "../api/api-error.ts";
import { type Binding, hasBinding } from "../objects/binding.ts";
import { placeOf } from "../objects/kube-object.ts";
import type { ClaimSpec, VolumeSpec } from "../objects/volumes.ts";
import type { StoreParts } from "../store-parts.ts";
import { oncePerRestore, type RestoredEntry, specOf } from "./restored-entries.ts";
import { releasedVolumeWarning, volumesOf } from "./volume-claims.ts";

/** What the write of a new claim or volume adds. */
interface Rebinding {
  readonly binding: Binding;
  readonly released?: ReleasedVolume | undefined;
}

/** A volume that is still reserved for a deleted claim. */
interface ReleasedVolume {
  readonly name: string;
  readonly claimUid: string;
}

const rebindings = new WeakMap<StoredEntry, Rebinding>();

export function rebindingOf(entry: StoredEntry): Rebinding | undefined {
  return rebindings.get(entry);
}

/**
 * Plans the binding of a new volume or an unbound claim, and returns the warnings about it.
 * Undefined if the source has not recorded one.
 */
export async function planRebinding(
  restored: RestoredEntry,
  parts: StoreParts,
): Promise<string[] | undefined> {
  const { entry, manifest } = restored;
  const pair = pairOf(restored, parts);
  if (pair === undefined) return undefined;
  if (entry.ref.kind !== "PersistentVolume") return planClaim(restored, pair, parts);
  if (hasBinding(manifest, "claimRef")) return undefined;
  // Without the reservation, any other claim could take the volume first.
  const { name, namespace = "" } = placeOf(pair.claim, parts.prefix);
  rebindings.set(entry, { binding: { field: "claimRef", namespace, name } });
  return [];
}

async function planClaim(
  restored: RestoredEntry,
  { claim, volume, isProvisioned }: BoundVolume,
  parts: StoreParts,
): Promise<string[] | undefined> {
  const { entry, manifest, source } = restored;
  const existing = source.known(claim);
  const { volumeName = existing?.bound?.volume }: ClaimSpec = specOf(manifest);
  if (volumeName && volumeName !== volume) return undefined;
  const binding = { field: "volumeName", volume } as const;
  const withoutVolume = "delete the claim and apply its manifest to get another";
  const volumes = await volumesOf(restored, parts);
  if (volumes === undefined) {
    // A provisioned volume is usually deleted with its claim, which would then wait forever.
    if (isProvisioned === true && existing === undefined) return undefined;
    rebindings.set(entry, { binding });
    return [
      `it waits for its volume ${volume}, which the user may not look up; if it stays Pending, have an administrator repeat this restore, or ${withoutVolume}`,
    ];
  }
  const spec = volumes.get(volume);
  const { claimRef } = spec ?? {};
  // The cluster is binding the two.
  if (existing !== undefined && claimRef?.uid === existing.uid) return [];
  const { name, namespace } = placeOf(claim, parts.prefix);
  const isOfAnother = claimRef && (claimRef.name !== name || claimRef.namespace !== namespace);
  if (spec === undefined || isOfAnother || isDoomed(spec)) {
    const problem = `its volume ${volume} is not in this cluster, or is no longer its own`;
    if (existing !== undefined) return [`${problem}, so it stays unbound; ${withoutVolume}`];
    return volumeName ? undefined : [`${problem}, so it gets another`];
  }
  const released = claimRef?.uid ? { name: volume, claimUid: claimRef.uid } : undefined;
  const isDenied = released !== undefined && (await free(released, "?dryRun=All", parts)) === 403;
  rebindings.set(entry, { binding, released: isDenied ? undefined : released });
  return isDenied ? [releasedVolumeWarning(volume, "stays unbound")] : [];
}

/** Lets a claim have the volume that its deleted predecessor has released. */
export async function freeReleasedVolume(entry: StoredEntry, parts: StoreParts): Promise<void> {
  const released = rebindingOf(entry)?.released;
  if (released !== undefined) await free(released, "", parts);
}

/** Resolves to the response's status. */
async function free(
  { name, claimUid }: ReleasedVolume,
  query: string,
  { client }: StoreParts,
): Promise<number> {
  const path = "/spec/claimRef/uid";
  const { status, text } = await client.send({
    method: "PATCH",
    path: `/api/v1/persistentvolumes/${encodeURIComponent(name)}${query}`,
    headers: { "content-type": "application/json-patch+json" },
    body: JSON.stringify([
      { op: "test", path, value: claimUid },
      { op: "remove", path },
    ]),
  });
  // With 404 or 422, the volume has changed since it was listed, as by this restore's write of it.
  if (status < 300 || [403, 404, 422].includes(status)) return status;
  throw apiError(status, text, query === "" ? "unknown" : "none");
}

/** Whether the cluster is about to destroy the volume, because its claim is gone. */
function isDoomed({ claimRef, persistentVolumeReclaimPolicy = "Retain" }: VolumeSpec): boolean {
  return Boolean(claimRef?.uid) && persistentVolumeReclaimPolicy !== "Retain";
}

function pairOf(
  { entry: { ref }, snapshot, facts }: RestoredEntry,
  { prefix }: StoreParts,
): BoundVolume | undefined {
  const pairs = oncePerRestore(snapshot, "bound volumes", () => {
    const keysOf = ({ claim, volume }: BoundVolume): string[] =>
      [claim, { kind: "PersistentVolume", name: volume.slice(prefix.length) }].map(referenceKey);
    return new Map(facts.volumes?.flatMap((pair) => keysOf(pair).map((key) => [key, pair])));
  });
  return pairs.get(referenceKey(ref));
}
