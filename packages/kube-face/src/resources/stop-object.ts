/**
 * Deletes an object that the backend's system runs. It stays visible as terminating until the
 * system has stopped it.
 */

import { BackendError } from "@engenho/sdk";
import type { CachedObject } from "../cache/cached-object.ts";
import type { Kind } from "../kinds/kind.ts";
import { textAt } from "../values/read.ts";
import type { DeleteResult } from "./delete-request.ts";
import { isStopping } from "./finalizers.ts";
import type { ObjectStore } from "./object-store.ts";
import { removeObject } from "./persist.ts";
import { readObject } from "./read-object.ts";
import { shownObject } from "./shown-object.ts";

/**
 * @param requested The client's grace period in seconds. Default: the manifest's.
 * @throws BackendError `conflict` if the object has changed.
 */
export async function stopObject(
  store: ObjectStore,
  kind: Kind,
  object: CachedObject,
  requested?: number,
): Promise<DeleteResult> {
  const gone = { isGone: true, object: shownObject(kind, object) };
  const gracePeriodSeconds = gracePeriodFor(kind, object, requested);
  try {
    await removeObject(store, kind, object, {
      wait: false,
      ...(gracePeriodSeconds !== undefined && { gracePeriodSeconds }),
    });
    return gone;
  } catch (error) {
    if (BackendError.is(error, "not_found")) return gone;
    const isRepeated = BackendError.is(error, "conflict") && isStopping(object);
    const isPending = BackendError.is(error) && error.outcome === "pending";
    if (!isRepeated && !isPending) throw error;
  }
  // The delete has been accepted, so a failure to read its deadline must not fail the request.
  const latest = await readObject(store, kind, object).catch(() => object);
  return latest === undefined ? gone : { isGone: false, object: shownObject(kind, latest) };
}

/** A later delete can bring the deadline forward, but not postpone it. */
function gracePeriodFor(
  kind: Kind,
  object: CachedObject,
  requested: number | undefined,
): number | undefined {
  const deadline = Date.parse(
    textAt(shownObject(kind, object), "metadata", "deletionTimestamp") ?? "",
  );
  if (Number.isNaN(deadline)) return requested;
  const remaining = Math.max(0, Math.ceil((deadline - Date.now()) / 1_000));
  if (requested !== undefined && requested <= remaining) return requested;
  return isStopping(object) ? undefined : remaining;
}
