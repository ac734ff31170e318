/** Lets a caller fence its calls on a record in the same store, without a request. */

import { cacheOf } from "../backend/cache/cache-of.ts";
import type { ResourceRef, Revision, StoreBackend } from "../contract/index.ts";
import { capabilitiesFor } from "./mix-parts.ts";

/**
 * The revision of a resource in the SDK's cache. The SDK answers a write only when the cache has
 * reached it, and a read catches up first. So the result is at least as new as every answer that
 * the store has given. In a mix, that holds only for the answers of the resource's own part.
 *
 * @returns Undefined if the store has no such cache, so that the caller has to read the resource.
 *   It should also read before it acts on an unexpected revision, because a wrapper may translate
 *   references or revisions.
 */
export function cachedRevision(
  store: Pick<StoreBackend, "capabilities">,
  ref: ResourceRef,
): Revision | "absent" | undefined {
  const cache = cacheOf.get(capabilitiesFor(store, ref));
  return cache && (cache.get(ref)?.revision ?? "absent");
}
