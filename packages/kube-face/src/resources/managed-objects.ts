/**
 * Writes and deletes objects that the backend's system manages. The system validates, defaults,
 * merges and finalizes them, so none of that is simulated here.
 */

import { BackendError } from "@engenho/sdk";
import { type CachedObject, notStored } from "../cache/cached-object.ts";
import { alreadyExists, badRequest, notFound } from "../http/api-error.ts";
import { apiVersionOf, type Kind, storeKind } from "../kinds/kind.ts";
import { isSame, type JsonObject, omit, withMetadata } from "../values/json.ts";
import { objectAt } from "../values/read.ts";
import { damageOf } from "./damage.ts";
import type { DeleteOptions, DeleteResult } from "./delete-request.ts";
import { isBeingDeleted } from "./finalizers.ts";
import type { ObjectStore } from "./object-store.ts";
import { inTurn, putObject } from "./persist.ts";
import { readObject } from "./read-object.ts";
import { shownObject } from "./shown-object.ts";
import { serverMetadataFields } from "./stored-object.ts";
import { stripDefaults } from "./strip-defaults.ts";
import {
  canCreate,
  checkIdentity,
  checkVersion,
  type WriteRequest,
  type WriteResult,
} from "./write-request.ts";

const dryRunWarning =
  "this dry run was not sent to the system behind the store, so it shows no defaults and no validation errors";

/** @throws ApiError @throws BackendError */
export function writeManaged(store: ObjectStore, request: WriteRequest): Promise<WriteResult> {
  // The system also reports a conflict for an object that belongs to someone else. Only an edit can
  // succeed on a retry.
  const isEdit = request.verb === "patch" || request.verb === "update";
  return isEdit
    ? inTurn(store, request.kind, request, () => tryWrite(store, request))
    : tryWrite(store, request);
}

async function tryWrite(store: ObjectStore, request: WriteRequest): Promise<WriteResult> {
  const { kind, namespace, name, verb } = request;
  // The router has caught up with the object, unless only the body names it.
  if (verb === "create") await store.catchUp(kind, request);
  const isRepair = request.repairs === true && (await damageOf(store, kind, request)) !== undefined;
  const current = isRepair ? undefined : await readObject(store, kind, request);
  const isNew = current === undefined;
  if (isNew && !canCreate(request)) throw notFound(kind, name);
  if (!isNew && verb === "create") throw alreadyExists(kind, name);
  const shown = current && shownObject(kind, current);
  const desired = request.change(shown);
  checkIdentity(request, desired);
  checkVersion(request, desired, shown);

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
  if (!isNew && (isUnchanged || isSame(next.stored, current.stored))) {
    return { isNew, object: shownObject(kind, current), warnings: [] };
  }
  if (request.isDryRun === true) {
    const object = shownObject(kind, { ...next, live: desired });
    return { isNew, object, warnings: [dryRunWarning] };
  }
  const ifRevision = verb === "apply" || isRepair ? undefined : (current?.revision ?? "absent");
  const { written, warnings } = await putObject(store, kind, next, ifRevision);
  return { isNew, object: shownObject(kind, written), warnings };
}

/**
 * An applied or created manifest is stored as written. An edit is stored without what the system
 * added to the object.
 */
function manifestOf(
  { kind, namespace, verb, subresource }: WriteRequest,
  desired: JsonObject,
  current: CachedObject | undefined,
): JsonObject {
  const identified = (manifest: JsonObject): JsonObject =>
    withMetadata(
      { apiVersion: apiVersionOf(kind), kind: kind.kind, ...manifest },
      { namespace, resourceVersion: undefined },
    );
  if (current === undefined || (verb === "apply" && subresource === undefined)) {
    return identified(desired);
  }
  // A manifest in another API version has other fields, so it cannot serve as the base.
  const isSameVersion = current.stored["apiVersion"] === apiVersionOf(kind);
  const edited = isSameVersion
    ? (stripDefaults(desired, shownObject(kind, current), current.stored) as JsonObject)
    : desired;
  const metadata = omit(objectAt(edited, "metadata"), ...serverMetadataFields);
  return identified({ ...omit(edited, "status"), metadata });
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
  options: DeleteOptions,
): Promise<DeleteResult> {
  if (options.propagationPolicy === "Orphan") {
    throw badRequest(
      "this store cannot orphan dependents, and its system would delete them; send the request to that system directly",
    );
  }
  const shown = shownObject(kind, current);
  if (isBeingDeleted(shown)) return { isGone: false, object: shown };
  const isConditional =
    Object.keys(options.preconditions ?? {}).length > 0 &&
    store.preconditionsOf(kind).includes("delete");
  try {
    const condition = isConditional ? { ifRevision: current.revision } : {};
    await store.backend.delete(current.ref, { ...condition, wait: false });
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
