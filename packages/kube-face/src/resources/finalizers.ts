/** Whether an object is being deleted, and what delays its removal. */

import type { CachedObject } from "../cache/cached-object.ts";
import { volumeFinalizers } from "../defaults/kind-defaults.ts";
import { isBuiltIn, type Kind } from "../kinds/kind.ts";
import type { Json, JsonObject } from "../values/json.ts";
import { listAt, numberAt, textAt } from "../values/read.ts";

/** Marks an object whose dependents must be deleted first. */
export const foregroundFinalizer = "foregroundDeletion";

/** Marks an object whose dependents must lose their reference to it first. */
export const orphanFinalizer = "orphan";

export function finalizersOf(object: JsonObject | undefined): readonly Json[] {
  return listAt(object, "metadata", "finalizers");
}

export function ownersOf(object: JsonObject): readonly Json[] {
  return listAt(object, "metadata", "ownerReferences");
}

export function isBeingDeleted(object: JsonObject | undefined): boolean {
  return textAt(object, "metadata", "deletionTimestamp") !== undefined;
}

/** Whether the object has a finalizer that a controller must remove. */
export function hasFinalizers(object: JsonObject): boolean {
  return finalizersOf(object).some((finalizer) => !volumeFinalizers.has(finalizer));
}

/**
 * Whether the system that runs the object is carrying out its delete. Writing the manifest now
 * would create it again.
 */
export function isStopping({ management, stored, live }: CachedObject): boolean {
  const awaitsFinalizers = isBeingDeleted(stored) && hasFinalizers(stored);
  return management === "status" && isBeingDeleted(live) && !awaitsFinalizers;
}

export function gracePeriodOf(object: JsonObject): number {
  return numberAt(object, "metadata", "deletionGracePeriodSeconds");
}

/** Whether objects of this kind contain other objects, which must be deleted first. */
export function hasContents(kind: Kind): boolean {
  return isBuiltIn(kind, "Namespace") || isBuiltIn(kind, "CustomResourceDefinition");
}

/** Whether the object is being deleted and nothing delays its removal any more. */
export function isRemovable(kind: Kind, object: JsonObject): boolean {
  return (
    isBeingDeleted(object) &&
    !hasFinalizers(object) &&
    gracePeriodOf(object) === 0 &&
    !hasContents(kind)
  );
}
