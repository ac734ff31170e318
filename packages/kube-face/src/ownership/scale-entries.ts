/**
 * kube-apiserver tracks a Scale as an object of its own, and then copies the owners of its replica
 * count to the parent.
 */

import { difference, type FieldSet, intersection, isEmptySet } from "./field-set.ts";
import type { Entry } from "./managed-fields.ts";

export function hasOwner(entries: readonly Entry[], replicas: FieldSet): boolean {
  return entries.some(({ fields }) => !isEmptySet(intersection(replicas, fields)));
}

/** Updates of the parent lose the count, even if its value stays the same. */
export function afterScaling(entries: readonly Entry[], replicas: FieldSet): readonly Entry[] {
  return entries.map((entry) =>
    entry.operation === "Update" && entry.subresource === undefined
      ? { ...entry, fields: difference(entry.fields, replicas) }
      : entry,
  );
}
