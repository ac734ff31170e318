/** Takes an object out of the store. */

import type { CachedObject } from "../cache/cached-object.ts";
import { type KindCache, notStored } from "../cache/kind-cache.ts";
import type { ObjectStore } from "./object-store.ts";

/** Deletes exactly what was read; the resourceVersion of the deletion. @throws BackendError `conflict`, `not_found` */
export async function removeObject(
  store: ObjectStore,
  cache: KindCache,
  object: CachedObject,
): Promise<bigint | undefined> {
  if (object.revision === notStored) return object.resourceVersion;
  const { backend } = store;
  const canCheck = store.preconditionsOf(object.ref.kind).includes("delete");
  await backend.delete(object.ref, canCheck ? { ifRevision: object.revision } : {});
  return cache.resourceVersionOf("deleted", object.revision);
}
