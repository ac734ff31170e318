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

/** Whether the resource's target may edit its copy. */
export function mayBeEdited({ full, to }: Misplaced): boolean {
  return managedBy(to.capabilities, full.kind, full.namespace) === "objects";
}

/**
 * Whether a copy counts although it differs from its original. A second write would undo a
 * webhook's edit, or be refused. An original that is being deleted has been given up.
 *
 * @param isWritten Whether this run has made the copy. The target may also know of an earlier run.
 */
export async function isEditedCopy(one: Misplaced, isWritten: boolean): Promise<boolean> {
  if (!mayBeEdited(one)) return false;
  if (isWritten) return true;
  const applied = lastAppliedOf(await liveObject(one.to, one.full));
  const payloadOf = (envelope: Uint8Array): Uint8Array => decodeEnvelope(envelope).payload;
  if (applied !== undefined && isSame(payloadOf(applied), payloadOf(one.envelope))) return true;
  return isTerminating(one.from, one.ref);
}

export function isSame(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, index) => byte === b[index]);
}

export async function isTerminating(part: StoreBackend, ref: ResourceRef): Promise<boolean> {
  return Boolean(Object((await liveObject(part, ref))?.["metadata"]).deletionTimestamp);
}

/** Undefined if the part is not a cluster, or no longer has the resource. */
export async function liveObject(
  part: StoreBackend,
  ref: ResourceRef,
): Promise<Readonly<Record<string, unknown>> | undefined> {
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
  return `compare the two, and if ${one.to.name} has only edited the copy, as a webhook does, delete the original from ${one.from.name}${how}`;
}
