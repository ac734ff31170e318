/** Handles DELETE of one object or of a collection. */

import type { CachedObject, ObjectKey } from "../cache/cached-object.ts";
import type { UnreadableEntry } from "../cache/unreadable-entries.ts";
import { apiVersionOf, isBuiltIn, type Kind } from "../kinds/kind.ts";
import { damageOf } from "../resources/damage.ts";
import { deleteObject } from "../resources/delete-object.ts";
import { deleteOrphaning, orphansDependents } from "../resources/delete-orphaning.ts";
import {
  checkPreconditions,
  type DeleteOptions,
  type DeleteResult,
} from "../resources/delete-request.ts";
import { hasContents } from "../resources/finalizers.ts";
import { deleteDamaged, deleteManaged } from "../resources/managed-objects.ts";
import { removeUnreadable } from "../resources/persist.ts";
import { checkNoFinalizers, checkNoFinalizersIn } from "../resources/protobuf-finalizers.ts";
import { readObject } from "../resources/read-object.ts";
import { shownObject } from "../resources/shown-object.ts";
import { checkOneOf } from "../validation/problems.ts";
import type { JsonObject } from "../values/json.ts";
import { at, listAt, objectAt, textAt } from "../values/read.ts";
import { conflict, detailsOf, forbidden, notAllowed, notFound } from "./api-error.ts";
import {
  type ApiContext,
  type ApiRequest,
  type ApiResponse,
  isTrue,
  jsonResponse,
  successStatus,
} from "./exchange.ts";
import { listObjects } from "./list-objects.ts";
import { renderingOf, renderList, renderObject } from "./render.ts";
import { asObject, readBody } from "./request-body.ts";
import { spansNamespaces, type Target } from "./target.ts";
import { checkOptions } from "./write-options.ts";

const permanentNamespaces = new Set(["default", "kube-system", "kube-public"]);

/**
 * The built-in kinds for which kube-apiserver responds with the deleted object instead of a Status.
 */
const returnedWhenDeleted = new Set([
  "CSIDriver",
  "CSINode",
  "DeviceClass",
  "PersistentVolume",
  "PersistentVolumeClaim",
  "Pod",
  "PodTemplate",
  "ResourceClaim",
  "ResourceClaimTemplate",
  "ResourceQuota",
  "ResourceSlice",
  "Service",
  "ServiceAccount",
  "StorageClass",
  "VolumeAttachment",
  "VolumeAttributesClass",
]);

/** kube-apiserver's text. */
const orphanWarning =
  "child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or set propagationPolicy=Orphan to suppress this warning";

interface RequestedDeletion extends DeleteOptions {
  readonly isDryRun: boolean;
}

/** Clients send delete options in the body or as parameters. @throws ApiError */
export function deleteOptionsOf(body: JsonObject, query: URLSearchParams): RequestedDeletion {
  const seconds = at(body, "gracePeriodSeconds") ?? query.get("gracePeriodSeconds");
  const orphans = body["orphanDependents"] === true || isTrue(query, "orphanDependents");
  const cascades = body["orphanDependents"] === false || query.has("orphanDependents");
  const policy = textAt(body, "propagationPolicy") ?? query.get("propagationPolicy") ?? undefined;
  const policies = ["Foreground", "Background", "Orphan"];
  checkOptions("DeleteOptions", checkOneOf("propagationPolicy", policy, policies));
  return {
    preconditions: objectAt(body, "preconditions"),
    gracePeriodSeconds:
      seconds !== null && Number.isInteger(Number(seconds)) ? Number(seconds) : undefined,
    propagationPolicy: orphans ? "Orphan" : (policy ?? (cascades ? "Background" : undefined)),
    isDryRun: query.has("dryRun") || listAt(body, "dryRun").length > 0,
  };
}

export async function handleDelete(
  context: ApiContext,
  target: Target,
  request: ApiRequest,
): Promise<ApiResponse> {
  const { kind, namespace, name } = target;
  if (target.subresource !== undefined || spansNamespaces(target)) throw notAllowed();
  const options = deleteOptionsOf(asObject(await readBody(request)), request.query);
  const rendering = renderingOf(kind, request);
  const isSimulatedJob = isBuiltIn(kind, "Job") && context.store.simulates(kind, namespace);
  const advice = isSimulatedJob && options.propagationPolicy === undefined ? [orphanWarning] : [];
  if (name === undefined) {
    if (!kind.verbs.includes("deletecollection")) throw notAllowed();
    const cache = await context.store.cacheOf(kind);
    const { objects, metadata } = await listObjects(cache, target, request.query);
    const isSelective = ["labelSelector", "fieldSelector", "limit", "continue"].some((parameter) =>
      request.query.get(parameter),
    );
    const takesAll = !isSelective && !hasContents(kind) && !hasPreconditions(options);
    const unreadable = takesAll ? cache.unreadable.objects(namespace) : [];
    checkNoFinalizers(kind, unreadable);
    for (const object of objects) await deleteFound(context, kind, object, options);
    if (!options.isDryRun) {
      for (const entry of unreadable) await removeUnreadable(context.store, kind, entry);
    }
    const items = objects.map((object) => shownObject(kind, object));
    return jsonResponse(200, renderList(rendering, items, metadata), advice);
  }
  const deleted = await deleteByName(context, kind, { namespace, name }, options);
  const { isGone, object } = deleted;
  const warnings = [...advice, ...(deleted.warnings ?? [])];
  if (!isGone || (kind.custom === undefined && returnedWhenDeleted.has(kind.kind))) {
    return jsonResponse(200, renderObject(rendering, object), warnings);
  }
  const details = { ...detailsOf(kind, name), uid: textAt(object, "metadata", "uid") };
  return jsonResponse(200, { ...successStatus, details }, warnings);
}

/** @throws ApiError @throws BackendError */
export async function deleteByName(
  context: ApiContext,
  kind: Kind,
  key: ObjectKey,
  options: RequestedDeletion,
): Promise<{
  readonly isGone: boolean;
  readonly object: JsonObject;
  readonly warnings?: readonly string[];
}> {
  const { store } = context;
  const metadata = { name: key.name, namespace: key.namespace };
  const identity = { apiVersion: apiVersionOf(kind), kind: kind.kind, metadata };
  if (!hasPreconditions(options) && (await damageOf(store, kind, key)) !== undefined) {
    if (!store.simulates(kind, key.namespace)) {
      const isGone = await deleteDamaged(store, kind, key, options);
      return { isGone, object: identity };
    }
    if (!options.isDryRun) await store.backend.delete(await store.referenceOf(kind, key));
    await (await store.cacheOf(kind)).catchUp();
    return { isGone: true, object: identity };
  }
  const found = await readObject(store, kind, key);
  if (found === undefined) {
    const [entry] = (await store.cacheOf(kind)).unreadable.objects(key.namespace, key.name);
    if (entry === undefined) throw notFound(kind, key.name);
    if (hasPreconditions(options))
      throw conflict(
        kind,
        key.name,
        `it is ${storedForm(entry)}, so preconditions cannot be checked`,
      );
    checkNoFinalizers(kind, [entry]);
    if (isBuiltIn(kind, "Namespace")) await checkNoFinalizersIn(store, key.name);
    if (!options.isDryRun) await deleteUnreadable(context, kind, entry);
    return { isGone: true, object: identity, warnings: unreadableWarnings(kind, entry) };
  }
  const { isGone, object } = await deleteFound(context, kind, found, options);
  if (object === undefined) throw notFound(kind, key.name);
  return { isGone, object };
}

/** Such a Namespace cannot be marked as terminating, so it is emptied within the request. */
async function deleteUnreadable(
  { store, cleaner }: ApiContext,
  kind: Kind,
  entry: UnreadableEntry,
): Promise<void> {
  const { name } = entry.ref;
  const isUnchanged = async (): Promise<boolean> =>
    (await store.catchUp(kind)).unreadable.objects(undefined, name)[0]?.revision === entry.revision;
  if (isBuiltIn(kind, "Namespace") && !(await cleaner.emptyNamespace(name, isUnchanged)))
    throw conflict(
      kind,
      name,
      "some of its objects are still terminating; delete it again once they are gone",
    );
  await removeUnreadable(store, kind, entry);
}

function storedForm({ isFromKubernetes }: UnreadableEntry): string {
  return isFromKubernetes ? "stored as protobuf or encrypted" : "not stored as a manifest";
}

function unreadableWarnings(kind: Kind, entry: UnreadableEntry): readonly string[] {
  const effects: string[] = [];
  if (entry.hasFinalizers === undefined) effects.push("any finalizers are ignored");
  if (isBuiltIn(kind, "CustomResourceDefinition")) effects.push("its objects stay");
  if (effects.length === 0) return [];
  const subject = `${kind.plural} "${entry.ref.name}" is ${storedForm(entry)}`;
  return [`[unsupported_format] ${subject}, so ${effects.join(", and ")}`];
}

function hasPreconditions({ preconditions = {} }: DeleteOptions): boolean {
  return Object.keys(preconditions).length > 0;
}

async function deleteFound(
  { store, cleaner }: ApiContext,
  kind: Kind,
  found: CachedObject,
  options: RequestedDeletion,
): Promise<DeleteResult> {
  const shown = shownObject(kind, found);
  checkPreconditions(kind, shown, options);
  if (isBuiltIn(kind, "Namespace") && permanentNamespaces.has(found.name)) {
    throw forbidden(kind, found.name, "this namespace may not be deleted");
  }
  if (found.management === "objects") return deleteManaged(store, kind, found, options);
  if (isBuiltIn(kind, "Namespace")) await checkNoFinalizersIn(store, found.name);
  if (options.isDryRun) return { isGone: true, object: shown };
  const result = orphansDependents(kind, shown, options)
    ? await deleteOrphaning(store, kind, found, options)
    : await deleteObject(store, kind, found, options);
  // The definition is marked by now. If this is interrupted, the cleaner continues, at the latest
  // after a restart.
  if (isBuiltIn(kind, "CustomResourceDefinition")) await cleaner.finish(kind, found);
  return result;
}
