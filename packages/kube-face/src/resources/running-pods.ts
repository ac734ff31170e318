/** What a write means for a Pod that the store runs itself. */

import type { CachedObject } from "../cache/cached-object.ts";
import type { ObjectStore } from "./object-store.ts";
import { commandManager, type WriteRequest } from "./write-request.ts";

/**
 * `engenho apply` also undoes what an administrator did to a Pod's units, which the store does when
 * it is given the bytes that it has. A controller's write must not. Returns warnings.
 *
 * @throws BackendError
 */
export async function repairIfApplied(
  store: ObjectStore,
  { kind, manager, isDryRun }: WriteRequest,
  { ref, revision, management }: CachedObject,
): Promise<readonly string[]> {
  if (management !== "status" || manager !== commandManager || isDryRun === true) return [];
  const format = store.cheapestFormatOf(kind);
  const { body } = await store.backend.get(ref, format);
  const options = store.preconditionsOf(kind).includes("replace") ? { ifRevision: revision } : {};
  return (await store.backend.apply(format, body, options)).warnings ?? [];
}
