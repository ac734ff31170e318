/**
 * Lets a manifest be written a second time without undoing what admission webhooks made of the
 * first write. The store still owns a field that a webhook has edited, but not one that another
 * client has.
 */

import { type ManifestValue, readJson } from "@engenho/sdk";
import { isEmpty } from "./drift.ts";
import { type FieldSet, isLeaf, isSameScalar, isStoreEntry, ownedItems } from "./field-sets.ts";
import type { KubeObject } from "./kube-object.ts";
import type { Mapping } from "./mapping.ts";

/**
 * The manifest with the live values of the fields that the store owns.
 *
 * @param object Last written from this manifest, and read in its API version.
 */
export function withEditsKept(manifest: Mapping, object: KubeObject): Mapping {
  const owned = object.metadata.managedFields?.find(isStoreEntry)?.fieldsV1 ?? {};
  return keptFields(manifest, owned, object);
}

function keptFields(applied: Mapping, owned: FieldSet, live: unknown): Mapping {
  const fields = [...applied].flatMap(([key, value]) => {
    const kept = keptValue(value, owned[`f:${key}`] as FieldSet | undefined, Object(live)[key]);
    return kept === undefined ? [] : [[key, kept] as const];
  });
  return new Map(fields);
}

/** Undefined if a webhook has removed the value. */
function keptValue(
  applied: ManifestValue,
  owned: FieldSet | undefined,
  live: unknown,
): ManifestValue | undefined {
  // What the object has in place of an empty map may be another client's.
  if (owned === undefined || (typeof applied === "object" && isEmpty(applied))) return applied;
  // The server leaves these out by itself.
  const isZero = [false, 0, ""].some((zero) => isSameScalar(applied, zero));
  if (live === undefined) return isZero ? applied : undefined;
  if (isLeaf(owned)) return readJson(Buffer.from(JSON.stringify(live)));
  if (applied instanceof Map) return keptFields(applied as Mapping, owned, live);
  if (!Array.isArray(applied)) return applied;
  return (applied as readonly ManifestValue[]).flatMap((item) => {
    const matches = ownedItems(owned, item, live as readonly unknown[]);
    // Port 53 without a protocol matches the items for both TCP and UDP.
    const found = matches.length === 1 ? matches[0] : undefined;
    return keptValue(item, found?.fields, found?.live) ?? [];
  });
}
