/**
 * Lets a manifest be written a second time without undoing what admission webhooks made of the
 * first write. The store still owns a field that a webhook has edited, but not one that another
 * client has.
 */

import { type ManifestValue, readJson } from "@engenho/sdk";
import { hasFields, isEmpty } from "./drift.ts";
import { clientEntries } from "./edited-manifest.ts";
import { type FieldSet, isLeaf, isSameScalar, isStoreEntry, ownedItems } from "./field-sets.ts";
import type { KubeObject } from "./kube-object.ts";
import type { Mapping } from "./mapping.ts";

/**
 * The manifest with the live values of the fields that the store owns.
 *
 * @param object Last written from this manifest, and read in its API version.
 */
export function withEditsKept(manifest: Mapping, object: KubeObject): Mapping {
  const entries = object.metadata.managedFields ?? [];
  const ours = entries.find(isStoreEntry)?.fieldsV1 ?? {};
  const theirs = entries
    .filter((entry) => !isStoreEntry(entry))
    .map(({ fieldsV1 = {} }) => fieldsV1);
  return keptFields(manifest, { ours, theirs }, object);
}

/**
 * Whether no other client has set a field, or removed one of the manifest. If the manifest's fields
 * are as applied, added metadata does not count, because operators annotate what they see.
 */
export function hasOnlyWebhookEdits(manifest: Mapping, object: KubeObject): boolean {
  const theirs = clientEntries(object).filter((entry) => !isStoreEntry(entry));
  if (!hasFields(manifest, object))
    return theirs.length === 0 && hasFields(withEditsKept(manifest, object), object);
  const fields = theirs.flatMap(({ fieldsV1 = {} }) => Object.keys(fieldsV1));
  return fields.every((field) => field === "f:metadata");
}

/** What the store and the other clients own of one value. */
interface Ownership {
  readonly ours: FieldSet;
  readonly theirs: readonly FieldSet[];
}

/** Undefined if the store does not own the child. */
function childOf({ ours, theirs }: Ownership, name: string): Ownership | undefined {
  if (!(name in ours)) return undefined;
  const others = theirs
    .filter((fields) => name in fields)
    .map((fields) => fields[name] as FieldSet);
  return { ours: ours[name] as FieldSet, theirs: others };
}

function keptFields(applied: Mapping, owned: Ownership, live: unknown): Mapping {
  const fields = [...applied].flatMap(([key, value]) => {
    const kept = keptValue(value, childOf(owned, `f:${key}`), Object(live)[key]);
    return kept === undefined ? [] : [[key, kept] as const];
  });
  return new Map(fields);
}

/** Undefined if a webhook has removed the value. */
function keptValue(
  applied: ManifestValue,
  owned: Ownership | undefined,
  live: unknown,
): ManifestValue | undefined {
  const isCollection = applied instanceof Map || Array.isArray(applied);
  if (owned === undefined || applied === null || (isCollection && isEmpty(applied))) return applied;
  // The server leaves these out by itself.
  const isZero = [false, 0, ""].some((zero) => isSameScalar(applied, zero));
  if (live === undefined) return isZero ? applied : undefined;
  if (isLeaf(owned.ours)) {
    // A map is a leaf if it is atomic, but also if others have taken or removed all of its fields.
    const isTaken = isCollection && (owned.theirs.length > 0 || isEmpty(live));
    return isTaken ? applied : readJson(Buffer.from(JSON.stringify(live)));
  }
  if (applied instanceof Map) return keptFields(applied as Mapping, owned, live);
  if (!Array.isArray(applied)) return applied;
  return (applied as readonly ManifestValue[]).flatMap((item) => {
    const matches = ownedItems(owned.ours, item, live as readonly unknown[]);
    // Port 53 without a protocol matches the items for both TCP and UDP.
    const found = matches.length === 1 ? matches[0] : undefined;
    return keptValue(item, found && childOf(owned, found.name), found?.live) ?? [];
  });
}
