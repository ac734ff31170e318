/**
 * Protects objects with finalizers that kube-apiserver has stored as protobuf. This API cannot mark
 * them as terminating, and removing them would skip their controllers' work.
 */

import type { UnreadableEntry } from "../cache/unreadable-entries.ts";
import { forbidden } from "../http/api-error.ts";
import type { Kind } from "../kinds/kind.ts";
import type { ObjectStore } from "./object-store.ts";

/** @throws ApiError If one of the entries has finalizers. */
export function checkNoFinalizers(kind: Kind, entries: readonly UnreadableEntry[]): void {
  const held = entries.find(({ hasFinalizers }) => hasFinalizers === true);
  if (held === undefined) return;
  throw forbidden(
    kind,
    held.ref.name,
    "it has finalizers, and is stored as protobuf, so it cannot be marked as terminating; send the delete to the cluster's kube-apiserver with kubectl delete",
  );
}

/** @throws ApiError If the namespace holds such an object. */
export async function checkNoFinalizersIn(store: ObjectStore, namespace: string): Promise<void> {
  for (const kind of await store.kindsInUse()) {
    if (!kind.isNamespaced || store.managementOf(kind, namespace) === "objects") continue;
    checkNoFinalizers(kind, (await store.catchUp(kind)).unreadable.objects(namespace));
  }
}
