/**
 * Deletes an object at once, or marks it if finalizers, contents or a grace period delay its
 * removal.
 */

import { BackendError } from "@engenho/sdk";
import type { CachedObject, ObjectKey } from "../cache/cached-object.ts";
import { isBuiltIn, type Kind } from "../kinds/kind.ts";
import { type JsonObject, withMetadata } from "../values/json.ts";
import { numberAt, textAt } from "../values/read.ts";
import { timestamp } from "../values/timestamp.ts";
import {
  checkPreconditions,
  type DeleteOptions,
  type DeleteResult,
  maxGraceSeconds,
  requestedGracePeriod,
} from "./delete-request.ts";
import {
  finalizersOf,
  foregroundFinalizer,
  gracePeriodOf,
  hasContents,
  hasFinalizers,
  isBeingDeleted,
  isStopping,
  orphanFinalizer,
} from "./finalizers.ts";
import type { ObjectStore } from "./object-store.ts";
import { inTurn, removeObject } from "./persist.ts";
import { readObject } from "./read-object.ts";
import { shownObject } from "./shown-object.ts";
import { stopObject } from "./stop-object.ts";
import { attemptWrite } from "./write-object.ts";

/** The finalizer that holds an object until a policy has been applied to its dependents. */
const policyFinalizers = new Map<string | undefined, string>([
  ["Foreground", foregroundFinalizer],
  ["Orphan", orphanFinalizer],
]);

/** @throws ApiError @throws BackendError */
export async function deleteObject(
  store: ObjectStore,
  kind: Kind,
  key: ObjectKey,
  options: DeleteOptions = {},
): Promise<DeleteResult> {
  return inTurn(store, kind, key, async () => {
    const current = await readObject(store, kind, key);
    if (current === undefined) return { isGone: true, object: undefined };
    const shown = shownObject(kind, current);
    checkPreconditions(kind, shown, options);
    if (options.onlyAt !== undefined && options.onlyAt !== current.revision)
      return { isGone: false, object: shown };
    const isHeld =
      hasFinalizers(current.stored) ||
      hasContents(kind) ||
      policyFinalizers.has(options.propagationPolicy);
    if (current.management === "status" && (!isHeld || isStopping(current))) {
      return stopObject(store, kind, current, requestedGracePeriod(options));
    }
    if (isHeld || gracePeriodFor(kind, current, options) > 0)
      return { isGone: false, object: await markDeleted(store, kind, current, options) };
    try {
      await removeObject(store, kind, current);
    } catch (error) {
      if (!BackendError.is(error, "not_found")) throw error;
      return { isGone: true, object: undefined };
    }
    return { isGone: true, object: shown };
  });
}

/**
 * Only a Pod that runs, on a node or in the backend's system, terminates gracefully. A later delete
 * can shorten the period, but not extend it.
 */
function gracePeriodFor(kind: Kind, object: CachedObject, options: DeleteOptions): number {
  if (!isBuiltIn(kind, "Pod") || object.management === "objects") return 0;
  const pod = shownObject(kind, object);
  const phase = textAt(pod, "status", "phase");
  const hasFinished = phase === "Succeeded" || phase === "Failed";
  const isAssigned =
    object.management === "status" || textAt(pod, "spec", "nodeName") !== undefined;
  if (!isAssigned || hasFinished) return 0;
  const requested =
    requestedGracePeriod(options) ?? numberAt(pod, "spec", "terminationGracePeriodSeconds");
  const longest = isBeingDeleted(pod) ? gracePeriodOf(pod) : maxGraceSeconds;
  return Math.max(0, Math.min(requested, longest));
}

async function markDeleted(
  store: ObjectStore,
  kind: Kind,
  current: CachedObject,
  options: DeleteOptions,
): Promise<JsonObject> {
  const seconds = gracePeriodFor(kind, current, options);
  const isMarked = isBeingDeleted(current.stored) && seconds === gracePeriodOf(current.stored);
  const serverMetadata: JsonObject = {};
  if (!isMarked) {
    serverMetadata["deletionTimestamp"] = timestamp(Date.now() + seconds * 1_000);
    if (isBuiltIn(kind, "Pod")) serverMetadata["deletionGracePeriodSeconds"] = seconds;
  }
  const cache = await store.cacheOf(kind);
  const { object } = await attemptWrite(store, {
    kind,
    namespace: current.namespace,
    name: current.name,
    verb: "internal",
    serverMetadata,
    change: (shown = {}) => {
      checkPreconditions(kind, shown, options);
      // The write has read the object again.
      if (options.onlyAt !== undefined && options.onlyAt !== cache.get(current)?.revision)
        throw new BackendError("conflict", "the object was modified");
      const added = policyFinalizers.get(options.propagationPolicy);
      if (added === undefined) return shown;
      const finalizers = new Set(finalizersOf(shown)).add(added);
      // The two policies exclude each other.
      finalizers.delete(added === orphanFinalizer ? foregroundFinalizer : orphanFinalizer);
      return withMetadata(shown, { finalizers: [...finalizers] });
    },
  });
  return object;
}
