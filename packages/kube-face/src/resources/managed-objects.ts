/**
 * Writes and deletes objects that the backend's system manages. The system validates, defaults and
 * finalizes them, so none of that is simulated here. An option that it cannot be given is refused.
 */

import { BackendError } from "@engenho/sdk";
import { type DryRun, type Hints, withHints } from "@engenho/sdk/internal";
import { type CachedObject, notStored, type ObjectKey } from "../cache/cached-object.ts";
import { alreadyExists, ApiError, badRequest, driverReason, notFound } from "../http/api-error.ts";
import { apiVersionOf, type Kind, storeKind } from "../kinds/kind.ts";
import { isSame, type JsonObject, withMetadata } from "../values/json.ts";
import { damageOf } from "./damage.ts";
import { type DeleteOptions, type DeleteResult, requestedGracePeriod } from "./delete-request.ts";
import { gracePeriodOf, isBeingDeleted } from "./finalizers.ts";
import { refuseFinishedExport } from "./finished-exports.ts";
import { isWholeApply, manifestOf } from "./managed-manifest.ts";
import { withoutManagers } from "./manifest-managers.ts";
import type { ObjectStore } from "./object-store.ts";
import { inTurn, putObject, validateObject } from "./persist.ts";
import { readObject } from "./read-object.ts";
import { shownObject } from "./shown-object.ts";
import {
  canCreate,
  checkIdentity,
  checkNoUid,
  checkVersion,
  type WriteRequest,
  type WriteResult,
} from "./write-request.ts";

const dryRunWarning =
  "the system behind the store could not judge this dry run, so it shows no defaults and no validation errors";

/** The system's answer to a dry run that it has not refused. */
interface Verdict {
  /** False if the backend did not ask its system. */
  readonly isJudged: boolean;
  readonly object: JsonObject | undefined;
  readonly warnings: readonly string[];
}

/** @throws ApiError @throws BackendError */
export async function writeManaged(
  store: ObjectStore,
  request: WriteRequest,
): Promise<WriteResult> {
  const { kind, verb } = request;
  const attempt = (): Promise<WriteResult> => tryWrite(store, request).catch(refuseFieldConflict);
  if (verb === "create") return attempt();
  const exists = async (): Promise<boolean> =>
    (await store.cacheOf(kind)).get(request) !== undefined;
  if (verb === "apply" && !(await exists())) {
    try {
      return await attempt();
    } catch (error) {
      // The system also reports a conflict for another client's object, which no retry resolves.
      if (!BackendError.is(error, "conflict")) throw error;
      await store.catchUp(kind, request);
      if (!(await exists())) throw error;
    }
  }
  return inTurn(store, kind, request, attempt);
}

/** Unlike a lost race, a conflict with a field's manager in the system is not worth a retry. */
function refuseFieldConflict(error: unknown): never {
  if (!BackendError.is(error, "conflict") || error.field === undefined) throw error;
  throw new ApiError(409, "Conflict", driverReason(error), { storeCode: error.code });
}

async function tryWrite(store: ObjectStore, request: WriteRequest): Promise<WriteResult> {
  const { kind, namespace, name, verb } = request;
  // The router has caught up with the object, unless only the body names it.
  if (verb === "create") await store.catchUp(kind, request);
  const isRepair = request.repairs === true && (await damageOf(store, kind, request)) !== undefined;
  const current = isRepair ? undefined : await readObject(store, kind, request);
  const isNew = current === undefined;
  if (isNew && !canCreate(request)) throw notFound(kind, name);
  if (isNew && !isRepair && !store.keepsUids) checkNoUid(request);
  if (!isNew && verb === "create") throw alreadyExists(kind, name);
  const shown = current && shownObject(kind, current);
  const desired = request.change(shown);
  checkIdentity(request, desired);
  checkVersion(request, desired, shown);
  if (isNew && !isRepair) refuseFinishedExport(request, desired);

  const next: CachedObject = {
    ref: current?.ref ?? { kind: storeKind(kind), name },
    revision: notStored,
    stored: manifestOf(request, desired, current),
    namespace,
    name,
    resourceVersion: current?.resourceVersion,
    management: "objects",
  };
  const isUnchanged = verb !== "apply" && isSame(desired, shown);
  // A new record of managers alone would raise a Deployment's generation, and so show in a diff.
  const compared = (manifest: JsonObject): JsonObject =>
    request.isDryRun === true ? withoutManagers(manifest) : manifest;
  if (!isNew && (isUnchanged || isSame(compared(next.stored), compared(current.stored)))) {
    return { isNew, object: shownObject(kind, current), warnings: [] };
  }
  const hints = { isForced: !isWholeApply(request) || request.isForced === true || isRepair };
  if (request.isDryRun === true) {
    const { object, warnings } = await runDry(store, kind, next, "apply", hints);
    const live = object ?? (verb === "apply" ? next.stored : desired);
    return { isNew, object: shownObject(kind, { ...next, live }), warnings };
  }
  const ifRevision = isRepair ? undefined : (current?.revision ?? "absent");
  const { written, warnings } = await putObject(
    store,
    kind,
    next,
    ifRevision,
    withHints({}, hints),
  );
  return { isNew, object: shownObject(kind, written), warnings };
}

/** @throws ApiError @throws BackendError */
async function runDry(
  store: ObjectStore,
  kind: Kind,
  manifest: Pick<CachedObject, "name" | "stored">,
  verb: DryRun["verb"],
  hints: Hints,
): Promise<Verdict> {
  let accepted: { readonly object: JsonObject | undefined } | undefined;
  const dryRun: DryRun = {
    verb,
    onAccepted: (object) => void (accepted = { object: object as JsonObject | undefined }),
  };
  const warnings = await validateObject(store, kind, manifest, { ...hints, dryRun });
  if (accepted !== undefined) return { isJudged: true, object: accepted.object, warnings };
  return { isJudged: false, object: undefined, warnings: [...warnings, dryRunWarning] };
}

/**
 * Asks the system about a delete that is a dry run, or that the backend may not be able to pass on.
 * Returns the options for the store's delete.
 *
 * @throws ApiError @throws BackendError
 */
async function prepareDelete(
  store: ObjectStore,
  kind: Kind,
  { namespace, name }: ObjectKey,
  options: DeleteOptions & { readonly isDryRun: boolean },
): Promise<{ readonly gracePeriodSeconds?: number }> {
  const { propagationPolicy, isDryRun } = options;
  if (isDryRun || hasOwnPolicy(options)) {
    const type = { apiVersion: apiVersionOf(kind), kind: kind.kind };
    const stored = withMetadata(type, { name, namespace });
    const verdict = await runDry(store, kind, { name, stored }, "delete", { propagationPolicy });
    if (!verdict.isJudged && hasOwnPolicy(options)) {
      throw badRequest(
        `this store cannot pass the propagation policy ${propagationPolicy} on to its system; send the request to that system directly`,
      );
    }
  }
  const seconds = requestedGracePeriod(options);
  const grace = seconds === undefined ? {} : { gracePeriodSeconds: seconds };
  return withHints(grace, { propagationPolicy });
}

/** A store's delete removes dependents in the background. */
function hasOwnPolicy({ propagationPolicy = "Background" }: DeleteOptions): boolean {
  return propagationPolicy !== "Background";
}

/**
 * Calls the store's delete, without waiting for the system's finalizers.
 *
 * @throws ApiError @throws BackendError
 */
export async function deleteManaged(
  store: ObjectStore,
  kind: Kind,
  current: CachedObject,
  options: DeleteOptions & { readonly isDryRun: boolean },
): Promise<DeleteResult> {
  const shown = shownObject(kind, current);
  const removal = await prepareDelete(store, kind, current, options);
  if (options.isDryRun) return { isGone: true, object: shown };
  const isPlain = removal.gracePeriodSeconds === undefined && !hasOwnPolicy(options);
  if (isBeingDeleted(shown) && isPlain) return { isGone: false, object: shown };
  const isConditional =
    Object.keys(options.preconditions ?? {}).length > 0 &&
    store.preconditionsOf(kind).includes("delete");
  try {
    const condition = isConditional ? { ifRevision: current.revision } : {};
    // A store repeats a delete only with a grace period. The current one changes nothing.
    const repetition = isBeingDeleted(shown) ? { gracePeriodSeconds: gracePeriodOf(shown) } : {};
    await store.backend.delete(current.ref, {
      ...condition,
      ...repetition,
      ...removal,
      wait: false,
    });
  } catch (error) {
    if (!BackendError.is(error) || error.outcome !== "pending") throw error;
    const latest = await readObject(store, kind, current);
    return { isGone: latest === undefined, object: shownObject(kind, latest ?? current) };
  }
  const cache = await store.cacheOf(kind);
  const latest = cache.get(current);
  if (latest !== undefined) await cache.waitFor("deleted", latest, latest.revision);
  return { isGone: true, object: shown };
}

/**
 * Deletes an object whose entry cannot be read. Resolves to false if the system is not done yet.
 *
 * @throws ApiError @throws BackendError
 */
export async function deleteDamaged(
  store: ObjectStore,
  kind: Kind,
  key: ObjectKey,
  options: DeleteOptions & { readonly isDryRun: boolean },
): Promise<boolean> {
  const removal = await prepareDelete(store, kind, key, options);
  if (options.isDryRun) return true;
  try {
    await store.backend.delete(await store.referenceOf(kind, key), { ...removal, wait: false });
  } catch (error) {
    if (!BackendError.is(error) || error.outcome !== "pending") throw error;
    return false;
  }
  await (await store.cacheOf(kind)).catchUp();
  return true;
}
