/** Creates or changes an object as kube-apiserver would: defaults, field ownership, validation, then a conditional write. */

import { type CachedObject, notStored } from "../cache/cached-object.ts";
import { keepAddress } from "../defaults/allocate.ts";
import {
  alreadyExists,
  conflict,
  forbidden,
  invalid,
  notAllowed,
  notFound,
  tooLarge,
} from "../http/api-error.ts";
import { isBuiltIn, qualifiedName, storeKind } from "../kinds/kind.ts";
import { maxDefaultBytes } from "../schema/custom-schema.ts";
import { validate } from "../validation/validate.ts";
import { type JsonObject, withMetadata } from "../values/json.ts";
import { checkValue } from "../values/limits.ts";
import { textAt } from "../values/read.ts";
import { hasFinalizers, isBeingDeleted, isRemovable, isStopping } from "./finalizers.ts";
import { definitionKind, namespaceKind, type ObjectStore } from "./object-store.ts";
import { putObject, removeObject, retryOnConflict, validateObject } from "./persist.ts";
import { readObject } from "./read-object.ts";
import { shownObject } from "./shown-object.ts";
import { stopObject } from "./stop-object.ts";
import { toStored } from "./stored-object.ts";
import { isSameManifest, managedFieldsAfter } from "./track-fields.ts";
import {
  canCreate,
  checkIdentity,
  checkVersion,
  type WriteRequest,
  type WriteResult,
} from "./write-request.ts";

/** @throws ApiError @throws BackendError */
export function writeObject(store: ObjectStore, request: WriteRequest): Promise<WriteResult> {
  return retryOnConflict(() => tryWrite(store, request));
}

async function tryWrite(store: ObjectStore, request: WriteRequest): Promise<WriteResult> {
  const { kind, name } = request;
  const existing = await readObject(store, kind, request);
  // A create is validated as a new object even if its name is taken, because kube-apiserver reports invalid fields first.
  const current = request.verb === "create" ? undefined : existing;
  const isNew = current === undefined;
  if (isNew) {
    if (!canCreate(request)) throw notFound(kind, name);
    await checkNamespace(store, request);
    await checkDefinition(store, request);
  }

  const { next, shown, warnings } = await prepare(store, request, current);
  if (isNew && existing !== undefined) throw alreadyExists(kind, name);
  if (!isNew && isSameManifest(current.stored, next.stored)) {
    return { isNew, object: shownObject(kind, current), warnings };
  }
  if (!isNew && isStopping(current)) {
    // The server's own writes only release an object, which is pointless now.
    if (request.verb === "internal") return { isNew, object: shownObject(kind, current), warnings };
    throw conflict(
      kind,
      name,
      "the object is terminating and can no longer be changed; wait until it is gone",
    );
  }
  if (request.isDryRun === true) {
    return {
      isNew,
      object: shown,
      warnings: [...warnings, ...(await validateObject(store, kind, next))],
    };
  }
  const isRunning = next.management === "status";
  if (!isNew && !isRunning && isRemovable(kind, next.stored)) {
    const resourceVersion = await removeObject(store, kind, current);
    return { isNew, object: shownObject(kind, { ...next, resourceVersion }), warnings };
  }
  const ifRevision = isNew || current.revision === notStored ? "absent" : current.revision;
  const put = await putObject(store, kind, next, ifRevision);
  // The object stays until it has stopped, so the removal of its last finalizer had to be stored first.
  if (isRunning && isBeingDeleted(next.stored) && !hasFinalizers(next.stored)) {
    // The write has succeeded. If the delete fails, the cleaner repeats it.
    await stopObject(store, kind, put.written).catch(() => {});
  }
  return {
    isNew,
    object: shownObject(kind, put.written),
    warnings: [...warnings, ...put.warnings],
  };
}

/** Computes and validates the object that the request would store. */
async function prepare(
  store: ObjectStore,
  request: WriteRequest,
  current: CachedObject | undefined,
): Promise<{ next: CachedObject; shown: WriteResult["object"]; warnings: readonly string[] }> {
  const { kind, namespace, name, subresource } = request;
  const before = current && shownObject(kind, current);
  const changed = request.change(before);
  const desired = isBuiltIn(kind, "Service") ? keepAddress(changed, current?.stored) : changed;
  checkIdentity(request, desired);
  checkVersion(request, withCurrentVersion(desired, current), before);

  const stored = toStored(request, withMetadata(desired, { managedFields: undefined }), current);
  if (kind.custom !== undefined && checkValue(stored) > maxDefaultBytes) {
    throw tooLarge(`with its defaults, the object exceeds ${maxDefaultBytes} bytes`);
  }
  const management = store.managementOf(kind, namespace);
  const draft: CachedObject = {
    ref: current?.ref ?? { kind: storeKind(kind), name },
    revision: notStored,
    stored,
    namespace,
    name,
    resourceVersion: current?.resourceVersion,
    management,
    live: current?.live,
  };
  const after = shownObject(kind, draft);
  // The server's own writes only mark or release an object. They must also work on one that is no longer valid.
  const { problems, warnings } =
    request.verb === "internal"
      ? { problems: [], warnings: [] }
      : await validate(kind, after, before, { subresource, isManaged: management !== undefined });
  if (problems.length > 0) throw invalid(kind, name, problems);

  const managedFields = managedFieldsAfter(request, desired, before, after);
  return {
    next: { ...draft, stored: withMetadata(stored, { managedFields }) },
    shown: withMetadata(after, { managedFields }),
    warnings,
  };
}

/**
 * A write cannot change a status that the system supplies, so it loses nothing if only the status has changed since the
 * client's read. Refusing it would starve the controllers of an object whose status keeps changing.
 */
function withCurrentVersion(desired: JsonObject, current: CachedObject | undefined): JsonObject {
  const sent = textAt(desired, "metadata", "resourceVersion") ?? "";
  if (current?.management !== "status" || !/^\d{1,20}$/.test(sent)) return desired;
  const { manifestVersion = 0n, resourceVersion = 0n } = current;
  const isCurrent = manifestVersion <= BigInt(sent) && BigInt(sent) <= resourceVersion;
  return isCurrent ? withMetadata(desired, { resourceVersion: String(resourceVersion) }) : desired;
}

async function checkNamespace(
  store: ObjectStore,
  { kind, namespace, name }: WriteRequest,
): Promise<void> {
  // A system that manages namespaces has some that the store does not list.
  if (namespace === undefined || store.managementOf(namespaceKind, undefined) === "objects") return;
  const namespaces = await store.cacheOf(namespaceKind);
  const found = namespaces.get({ namespace: undefined, name: namespace });
  if (found === undefined && store.requiresNamespaces) throw notFound(namespaceKind, namespace);
  if (isBeingDeleted(found?.stored)) {
    const reason = `unable to create new content in namespace ${namespace} because it is being terminated`;
    throw forbidden(kind, name, reason);
  }
}

async function checkDefinition(store: ObjectStore, { kind }: WriteRequest): Promise<void> {
  if (kind.custom === undefined || store.managementOf(definitionKind, undefined) === "objects") {
    return;
  }
  const definitions = await store.cacheOf(definitionKind);
  const found = definitions.get({ namespace: undefined, name: qualifiedName(kind) });
  if (isBeingDeleted(found?.stored)) {
    throw notAllowed("create not allowed while custom resource definition is terminating");
  }
}
