/** States of a kind from before this server started, which some stores still have. */

import { BackendError, type Resource, type StoreBackend } from "@engenho/sdk";
import { type CachedObject, cacheKey, type Change } from "./cached-object.ts";

/** Returns undefined if the store does not have that state. @throws BackendError */
export async function listAt(
  store: StoreBackend,
  kind: string,
  position: bigint,
): Promise<readonly Resource[] | undefined> {
  const atPosition = String(position);
  try {
    const list = await store.list(kind, undefined, "json", { atPosition });
    if (list.position !== atPosition) return undefined;
    return list.items.filter(({ format }) => format === "json");
  } catch (error) {
    if (BackendError.is(error, "unsupported") || BackendError.is(error, "corrupt"))
      return undefined;
    throw error;
  }
}

/**
 * Returns one change for each object that differs. Deletions come first and keep the old position,
 * so that a client that is interrupted and continues from its last event misses none.
 */
export function changesBetween(
  earlier: Iterable<CachedObject>,
  since: bigint,
  current: Iterable<CachedObject>,
): readonly Change[] {
  const remaining = new Map(Array.from(earlier, (object) => [cacheKey(object), object]));
  const written: Change[] = [];
  for (const object of current) {
    const before = remaining.get(cacheKey(object));
    remaining.delete(cacheKey(object));
    if (before?.revision === object.revision) continue;
    const type = before === undefined ? "ADDED" : "MODIFIED";
    written.push({ type, object, before, position: object.resourceVersion ?? since, bytes: 0 });
  }
  const deleted = [...remaining.values()].map((before): Change => {
    const object = { ...before, resourceVersion: since };
    return { type: "DELETED", object, before, position: since, bytes: 0 };
  });
  return [...deleted, ...written.sort((a, b) => Number(a.position - b.position))];
}
