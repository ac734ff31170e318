/** Deletes an object and keeps its dependents. */

import type { CachedObject, ObjectKey } from "../cache/cached-object.ts";
import { ApiError } from "../http/api-error.ts";
import { isBuiltIn, type Kind } from "../kinds/kind.ts";
import { type JsonObject, withMetadata } from "../values/json.ts";
import { textAt } from "../values/read.ts";
import { deleteObject } from "./delete-object.ts";
import type { DeleteOptions, DeleteResult } from "./delete-request.ts";
import { dependentsOf, removeOwner } from "./dependents.ts";
import {
  finalizersOf,
  foregroundFinalizer,
  isBeingDeleted,
  orphanFinalizer,
} from "./finalizers.ts";
import type { ObjectStore } from "./object-store.ts";
import { writeObject } from "./write-object.ts";

/** The request's policy decides, then the object's finalizers, and then its kind. */
export function orphansDependents(
  kind: Kind,
  object: JsonObject,
  { propagationPolicy }: DeleteOptions,
): boolean {
  const finalizers = finalizersOf(object);
  // Any delete finishes one that was interrupted.
  if (finalizers.includes(orphanFinalizer) && isBeingDeleted(object)) return true;
  if (propagationPolicy !== undefined) return propagationPolicy === "Orphan";
  if (finalizers.includes(orphanFinalizer)) return true;
  if (finalizers.includes(foregroundFinalizer)) return false;
  return isBuiltIn(kind, "Job") || isBuiltIn(kind, "ReplicationController");
}

/**
 * The owner is marked first, because its controller would otherwise adopt the dependents again. As
 * in a cluster, the result is the marked object.
 *
 * @throws ApiError @throws BackendError
 */
export async function deleteOrphaning(
  store: ObjectStore,
  kind: Kind,
  owner: CachedObject,
  options: DeleteOptions,
): Promise<DeleteResult> {
  const marked = await deleteObject(store, kind, owner, {
    ...options,
    propagationPolicy: "Orphan",
  });
  const uid = textAt(marked.object, "metadata", "uid");
  if (uid !== undefined) await orphanDependents(store, kind, owner, uid);
  return marked;
}

/**
 * Releases the dependents of a marked owner, and then the owner.
 *
 * @throws ApiError @throws BackendError
 */
export async function orphanDependents(
  store: ObjectStore,
  kind: Kind,
  { namespace, name }: ObjectKey,
  uid: string,
): Promise<void> {
  for (const dependent of await dependentsOf(store, namespace, uid)) {
    await removeOwner(store, dependent, uid).catch(ignoreMissing);
  }
  const release = (shown: JsonObject = {}): JsonObject => {
    if (textAt(shown, "metadata", "uid") !== uid) return shown;
    const finalizers = finalizersOf(shown).filter((finalizer) => finalizer !== orphanFinalizer);
    return withMetadata(shown, { finalizers });
  };
  // A garbage collector may have been faster.
  await writeObject(store, { kind, namespace, name, verb: "internal", change: release }).catch(
    ignoreMissing,
  );
}

function ignoreMissing(error: unknown): void {
  if (!(error instanceof ApiError) || error.code !== 404) throw error;
}
