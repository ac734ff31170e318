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
  /** The volume, if it is still reserved for the deleted claim of this name. */
  readonly released?: { readonly name: string; readonly claimUid: string };
}

const rebindings = new WeakMap<StoredEntry, Rebinding>();

export function rebindingOf(entry: StoredEntry): Rebinding | undefined {
  return rebindings.get(entry);
}

/**
 * Plans the binding of a new claim or volume, and returns the warnings about it. Undefined if the
 * source has not recorded one.
 */
export async function planRebinding(
  restored: RestoredEntry,
  parts: StoreParts,
): Promise<string[] | undefined> {
  const { entry, manifest } = restored;
  const pair = pairOf(restored, parts);
  if (pair === undefined) return undefined;
  const { name, namespace = "" } = placeOf(pair.claim, parts.prefix);
  if (entry.ref.kind === "PersistentVolume") {
    if (hasBinding(manifest, "claimRef")) return undefined;
    // Without the reservation, any other claim could take the volume first.
    rebindings.set(entry, { binding: { field: "claimRef", namespace, name } });
    return [];
  }
  const { volume } = pair;
  const { volumeName }: ClaimSpec = specOf(manifest);
  if (volumeName && volumeName !== volume) return undefined;

  const binding = { field: "volumeName", volume } as const;
  const volumes = await volumesOf(restored, parts);
  if (volumes === undefined) {
    // A provisioned volume is usually deleted with its claim, which would then wait forever.
    if (pair.isProvisioned === true) return undefined;
    rebindings.set(entry, { binding });
    return [`it waits for its volume ${volume}, which the user may not look up`];
  }
  const spec = volumes.get(volume);
  const { claimRef } = spec ?? {};
  const isOfAnother = claimRef && (claimRef.name !== name || claimRef.namespace !== namespace);
  if (spec === undefined || isOfAnother || isDoomed(spec))
    return volumeName
      ? undefined
      : [
          `its volume ${volume} is not in this cluster, or is no longer its own, so it gets another`,
        ];
  const released = claimRef?.uid && { name: volume, claimUid: claimRef.uid };
  rebindings.set(entry, { binding, ...(released && { released }) });
  return [];
}

/**
 * Lets a new claim have the volume that its deleted predecessor has released. Returns a warning if
 * the user may not do that.
 */
export async function freeReleasedVolume(
  entry: StoredEntry,
  { client }: StoreParts,
): Promise<string[]> {
  const released = rebindingOf(entry)?.released;
  if (released === undefined) return [];
  const path = "/spec/claimRef/uid";
  const { status, text } = await client.send({
    method: "PATCH",
    path: `/api/v1/persistentvolumes/${encodeURIComponent(released.name)}`,
    headers: { "content-type": "application/json-patch+json" },
    body: JSON.stringify([
      { op: "test", path, value: released.claimUid },
      { op: "remove", path },
    ]),
  });
  if (status === 403) return [releasedVolumeWarning(released.name, "stays unbound")];
  // The volume has changed since it was listed, as by this restore's own write of it.
  if (status < 300 || status === 422 || status === 404) return [];
  throw apiError(status, text, "unknown");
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
