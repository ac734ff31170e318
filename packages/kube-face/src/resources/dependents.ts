/** Finds and releases the objects that name another object as their owner. */

import { type CachedObject, cacheKey } from "../cache/cached-object.ts";
import type { KindCache } from "../cache/kind-cache.ts";
import type { Kind } from "../kinds/kind.ts";
import { withMetadata } from "../values/json.ts";
import { at, textAt } from "../values/read.ts";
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
    const owned = indexOf(await store.catchUp(kind)).get(uid);
    for (const object of owned?.values() ?? []) {
      // An owner reference cannot point into another namespace.
      const isInScope = namespace === undefined || object.namespace === namespace;
      if (isInScope && object.management !== "objects") dependents.push({ kind, object });
    }
  }
  return dependents;
}

/** By an owner's uid, and then by their own key. */
type OwnedObjects = ReadonlyMap<string, ReadonlyMap<string, CachedObject>>;

/** Deleting many owners must not scan the store for each. */
const indexes = new WeakMap<KindCache, OwnedObjects>();

function indexOf(cache: KindCache): OwnedObjects {
  return indexes.getOrInsertComputed(cache, () => {
    const index = new Map<string, Map<string, CachedObject>>();
    const add = (object: CachedObject): void => {
      for (const uid of ownerUidsOf(object))
        index.getOrInsertComputed(uid, () => new Map()).set(cacheKey(object), object);
    };
    const remove = (object: CachedObject): void => {
      for (const uid of ownerUidsOf(object)) {
        const owned = index.get(uid);
        owned?.delete(cacheKey(object));
        if (owned?.size === 0) index.delete(uid);
      }
    };
    for (const object of cache.values()) add(object);
    cache.listen(({ type, object, before }) => {
      if (before !== undefined) remove(before);
      if (type !== "DELETED") add(object);
    });
    return index;
  });
}

function ownerUidsOf({ stored }: CachedObject): readonly string[] {
  return ownersOf(stored).flatMap((owner) => textAt(owner, "uid") ?? []);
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
