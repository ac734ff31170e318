/**
 * A cluster does not store a copy as it is: its webhooks edit it, and it drops the reference to an
 * owner that has not arrived yet.
 */

import {
  BackendError,
  decodeEnvelope,
  encodeEnvelope,
  managedBy,
  type ResourceRef,
  type SnapshotEntry,
  type StoreBackend,
} from "@engenho/sdk";
import { lastAppliedOf } from "@engenho/sdk/internal";
import { keptBy } from "./cascades.ts";
import type { Misplaced, Survey } from "./misplaced.ts";
import { nameOf, ownersOf } from "./move-order.ts";

type LiveObject = Readonly<Record<string, unknown>>;

/** Whether the resource's target may edit its copy. */
export function mayBeEdited({ full, to }: Misplaced): boolean {
  return managedBy(to.capabilities, full.kind, full.namespace) === "objects";
}

/**
 * Whether the target's resource counts as the copy although it differs from the original, because
 * only a cluster has edited one of them. A second write would undo a webhook's edit, or be refused.
 * An original that is being deleted has been given up.
 *
 * @param payload What the target shows.
 */
export async function isEditedCopy(one: Misplaced, payload: Uint8Array): Promise<boolean> {
  const original = await liveObject(one.from, one.ref);
  const copy = await liveObject(one.to, one.full);
  if (isTerminating(copy)) return false;
  // In a move that is taken back, the source has the copy.
  if (isWrittenFrom(original, payload)) return true;
  if (!mayBeEdited(one)) return false;
  return isWrittenFrom(copy, decodeEnvelope(one.envelope).payload) || isTerminating(original);
}

/**
 * Whether the original lacks an owner reference of the copy, although no interrupted move can have
 * dropped it. Such a move leaves the owner in the target. The object does not show who removed it.
 *
 * @param payload What the target shows.
 */
export function isOrphanedByClient(one: Misplaced, payload: Uint8Array, { held }: Survey): boolean {
  const { full, to } = one;
  const kept = new Set(ownersOf(one).map((owner) => nameOf(owner)));
  const lost = ownersOf({ envelope: encodeEnvelope({ ref: full, payload }) }).filter(
    (owner) => !kept.has(nameOf(owner)),
  );
  return lost.some((owner) => {
    const isOwner = ({ ref }: SnapshotEntry): boolean =>
      ref.name === owner.name &&
      nameOf(ref) === nameOf(owner) &&
      (ref.namespace === undefined || ref.namespace === full.namespace);
    return !held.get(to)?.some(isOwner);
  });
}

/** Whether the object was last written from this payload, and only its cluster has edited it. */
export function isWrittenFrom(object: LiveObject | undefined, payload: Uint8Array): boolean {
  const applied = lastAppliedOf(object);
  return applied !== undefined && isSame(decodeEnvelope(applied).payload, payload);
}

export function isSame(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, index) => byte === b[index]);
}

export function isTerminating(object: LiveObject | undefined): boolean {
  return Boolean(Object(object?.["metadata"]).deletionTimestamp);
}

/** Undefined if the part is not a cluster, or no longer has the resource. */
export async function liveObject(
  part: StoreBackend,
  ref: ResourceRef,
): Promise<LiveObject | undefined> {
  if (managedBy(part.capabilities, ref.kind, ref.namespace) !== "objects") return undefined;
  try {
    return (await part.live?.(ref))?.object;
  } catch (error) {
    if (BackendError.is(error, "not_found")) return undefined;
    throw error;
  }
}

/**
 * How to finish a move that cannot tell an edited copy from another resource. Deleting the
 * copy could take along dependents whose originals are gone.
 */
export async function adviceForEditedCopy(one: Misplaced): Promise<string> {
  const isOwner = (await keptBy(one.from, [one])).length > 0;
  const how = isOwner ? " with kubectl delete --cascade=orphan, which spares its dependents" : "";
  // The move links only the copies whose originals it still finds.
  const after =
    ownersOf(one).length > 0
      ? "; after the move, give the copy any owner reference that it lacks"
      : "";
  return `compare the two, and if the copy in ${one.to.name} is right, as after a webhook's edit, delete the original from ${one.from.name}${how}${after}`;
}
