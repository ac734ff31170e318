/**
 * A cluster does not store a copy as it is: its webhooks edit it, and it drops the reference to an
 * owner that has not arrived yet.
 */

import {
  BackendError,
  decodeEnvelope,
  managedBy,
  type ResourceRef,
  type StoreBackend,
} from "@engenho/sdk";
import { lastAppliedOf } from "@engenho/sdk/internal";
import { keptBy } from "./cascades.ts";
import type { Misplaced } from "./misplaced.ts";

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

function isWrittenFrom(object: LiveObject | undefined, payload: Uint8Array): boolean {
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
  return `compare the two, and if the copy in ${one.to.name} is right, as after a webhook's edit, delete the original from ${one.from.name}${how}`;
}
