/** Finds and releases the objects that name another object as their owner. */

import type { CachedObject } from "../cache/cached-object.ts";
import type { Kind } from "../kinds/kind.ts";
import { withMetadata } from "../values/json.ts";
import { at } from "../values/read.ts";
import { ownersOf } from "./finalizers.ts";
import type { ObjectStore } from "./object-store.ts";
import { writeObject } from "./write-object.ts";

export interface Dependent {
  readonly kind: Kind;
  readonly object: CachedObject;
}

/** Leaves out managed objects: their system has its own garbage collector. */
export async function dependentsOf(
  store: ObjectStore,
  namespace: string | undefined,
  uid: string,
): Promise<readonly Dependent[]> {
  const dependents: Dependent[] = [];
  for (const kind of await store.kindsInUse()) {
    if (namespace !== undefined && !kind.isNamespaced) continue;
    if (store.managementOf(kind, namespace) === "objects") continue;
    for (const object of (await store.catchUp(kind)).values()) {
      const isOwned = ownersOf(object.stored).some((owner) => at(owner, "uid") === uid);
      // An owner reference cannot point into another namespace.
      const isInScope = namespace === undefined || object.namespace === namespace;
      if (isOwned && isInScope && object.management !== "objects")
        dependents.push({ kind, object });
    }
  }
  return dependents;
}

/**
 * Removes one owner reference, so that no garbage collector deletes the object together with that
 * owner.
 */
export async function removeOwner(
  store: ObjectStore,
  { kind, object }: Dependent,
  uid: string,
): Promise<void> {
  if ((await store.cacheOf(kind)).get(object) === undefined) return;
  await writeObject(store, {
    kind,
    namespace: object.namespace,
    name: object.name,
    verb: "internal",
    change: (shown = {}) => {
      const ownerReferences = ownersOf(shown).filter((owner) => at(owner, "uid") !== uid);
      return withMetadata(shown, { ownerReferences });
    },
  });
}
