/** Computes the manifest to store for the object that a client wants. */

import { randomUUID } from "node:crypto";
import type { CachedObject } from "../cache/cached-object.ts";
import { withStoredDefaults } from "../defaults/late-defaults.ts";
import { badRequest } from "../http/api-error.ts";
import { isUnconvertible, toStorageVersion } from "../kinds/custom-versions.ts";
import { apiVersionOf, isBuiltIn, type Kind } from "../kinds/kind.ts";
import { toServedVersion, toStoredVersion } from "../kinds/versions.ts";
import { pruneCustom, schemaOf, withCustomDefaults } from "../schema/custom-schema.ts";
import {
  isList,
  isObject,
  isSame,
  type JsonObject,
  mapValues,
  omit,
  pick,
  withMetadata,
} from "../values/json.ts";
import { at, numberAt, objectAt, textAt } from "../values/read.ts";
import { timestamp } from "../values/timestamp.ts";
import { withoutBlankConflicts } from "./blank-updates.ts";
import { withServerValues } from "./server-values.ts";
import { shownObject } from "./shown-object.ts";
import { pinChangedDefaults, stripDefaults } from "./strip-defaults.ts";
import { type WriteRequest, writesStatus } from "./write-request.ts";

/** The built-in groups and kinds that have `metadata.generation`. */
const groupsWithGeneration = new Set([
  "admissionregistration.k8s.io",
  "apiextensions.k8s.io",
  "apps",
  "autoscaling",
  "batch",
  "flowcontrol.apiserver.k8s.io",
  "networking.k8s.io",
  "policy",
  "scheduling.k8s.io",
]);
const kindsWithGeneration = new Set([
  "DeviceClass",
  "DeviceTaintRule",
  "EndpointSlice",
  "Pod",
  "PodTemplate",
  "ReplicationController",
  "ResourceSlice",
]);
/** The exceptions in those groups. */
const kindsWithoutGeneration = new Set(["ControllerRevision", "IPAddress", "ServiceCIDR"]);

/** The metadata that only the server sets. */
export const serverMetadataFields: readonly string[] = [
  "resourceVersion",
  "selfLink",
  "uid",
  "creationTimestamp",
  "generation",
  "deletionTimestamp",
  "deletionGracePeriodSeconds",
  "managedFields",
];

/** The result has no `managedFields`: they depend on how it differs from the current object. */
export function toStored(
  request: WriteRequest,
  desired: JsonObject,
  current: CachedObject | undefined,
): JsonObject {
  const { kind } = request;
  // The server's own writes go through any version, and must not drop the fields that it lacks.
  const isOwnWrite = kind.custom !== undefined && request.verb === "internal";
  if (current !== undefined && (isOwnWrite || isUnconvertible(kind, current.stored))) {
    return withNewMetadata(request, desired, current);
  }
  const before = current?.stored;
  const content = contentOf(kind, desired, current);
  const isStatusWrite = writesStatus(request);
  // A kubelet registers its Node together with the status. Without its status, a finished Job that
  // comes back would run again.
  const bringsStatus =
    before === undefined && (isBuiltIn(kind, "Node") || request.isRestored === true);
  const setsStatus = isStatusWrite || !kind.hasStatus || bringsStatus;
  const object: JsonObject = {
    apiVersion: apiVersionOf(kind),
    kind: kind.kind,
    metadata: metadataOf(request, content, current),
    ...omit(isStatusWrite ? (before ?? {}) : content, "apiVersion", "kind", "metadata", "status"),
    ...pick(setsStatus ? content : (before ?? {}), "status"),
  };
  const stored =
    kind.custom === undefined
      ? toStoredVersion(kind, object, before)
      : toStorageVersion(kind, object);
  const generation = generationOf(request, stored, current);
  // Controllers compare it with the `observedGeneration` of the status that has come back.
  const restored = request.isRestored === true ? numberAt(desired, "metadata", "generation") : 0;
  const counted = withMetadata(stored, {
    generation: generation && Math.max(generation, restored),
  });
  return withServerValues(counted, request, current);
}

/**
 * Labels and finalizers are the same in every version, so they can change without a conversion.
 * @throws ApiError
 */
function withNewMetadata(
  request: WriteRequest,
  desired: JsonObject,
  current: CachedObject,
): JsonObject {
  const { kind, name } = request;
  const fieldsOf = (object: JsonObject): JsonObject =>
    omit(pruneCustom(kind, object).known, "apiVersion", "kind", "metadata");
  if (!isSame(fieldsOf(desired), fieldsOf(shownObject(kind, current)))) {
    const version = textAt(current.stored, "apiVersion");
    throw badRequest(
      `${kind.kind} "${name}" has fields that ${apiVersionOf(kind)} lacks, and this server calls no conversion webhook: change it through ${version}`,
    );
  }
  const stored = { ...current.stored, metadata: metadataOf(request, desired, current) };
  return withMetadata(stored, { generation: generationOf(request, stored, current) });
}

function contentOf(kind: Kind, desired: JsonObject, current: CachedObject | undefined): JsonObject {
  // A schema's defaults can change, and existing objects must keep the old ones. So these defaults
  // are stored.
  if (kind.custom !== undefined) return withCustomDefaults(desired, schemaOf(kind));
  const completed = withStoredDefaults(kind, desired, current?.stored);
  if (current === undefined) return completed;
  const before = toServedVersion(kind, current.stored);
  const shown = shownObject(kind, current);
  const edited = withoutBlankConflicts(kind, completed, shown, before);
  const stripped = stripDefaults(edited, shown, before) as JsonObject;
  const redefaulted = shownObject(kind, { ...current, stored: toStoredVersion(kind, stripped) });
  const metadata = { ...objectAt(stripped, "metadata") };
  // These kinds show their template's labels only while they have none of their own.
  if (["Job", "ReplicationController"].includes(kind.kind) && metadata["labels"] !== undefined) {
    metadata["labels"] = at(desired, "metadata", "labels");
  }
  const pinned = pinChangedDefaults(stripped, edited, redefaulted) as JsonObject;
  return { ...pinned, metadata, status: stripped["status"] };
}

function metadataOf(
  request: WriteRequest,
  content: JsonObject,
  current: CachedObject | undefined,
): JsonObject {
  const { kind, namespace, name } = request;
  const before = objectAt(current?.stored, "metadata");
  const sent = objectAt(content, "metadata");
  const editable = editableWithStatus(kind);
  const source = writesStatus(request)
    ? { ...omit(before, ...editable), ...pick(sent, ...editable) }
    : sent;
  const clientFields = mapValues(
    omit(source, "name", "namespace", ...serverMetadataFields),
    (value) =>
      (isObject(value) || isList(value)) && Object.keys(value).length === 0 ? undefined : value,
  );
  const serverFields =
    current === undefined
      ? { uid: randomUUID(), creationTimestamp: timestamp() }
      : pick(before, "uid", "deletionTimestamp", "deletionGracePeriodSeconds");
  const creationTimestamp = textAt(before, "creationTimestamp");
  // An object that was stored without a namespace keeps its reference.
  const hasNamespace =
    namespace !== undefined && (current === undefined || current.ref.namespace !== undefined);
  return {
    name,
    ...(hasNamespace ? { namespace } : {}),
    ...clientFields,
    ...serverFields,
    ...(creationTimestamp === undefined ? {} : { creationTimestamp }),
    ...request.serverMetadata,
  };
}

/**
 * The metadata that a status update can change. The Deployment controller writes its revision
 * annotation this way.
 */
function editableWithStatus(kind: Kind): readonly string[] {
  if (kind.custom !== undefined) return [];
  return kind.kind === "Deployment"
    ? ["annotations", "finalizers"]
    : ["annotations", "finalizers", "labels"];
}

function generationOf(
  request: WriteRequest,
  stored: JsonObject,
  current: CachedObject | undefined,
): number | undefined {
  const { kind } = request;
  const hasGeneration =
    kind.custom !== undefined ||
    (groupsWithGeneration.has(kind.group) && !kindsWithoutGeneration.has(kind.kind)) ||
    kindsWithGeneration.has(kind.kind);
  if (!hasGeneration) return undefined;
  if (current === undefined) return 1;
  const generation = numberAt(current.stored, "metadata", "generation");
  const isSameSpec =
    writesStatus(request) || isSame(specOf(kind, current), specOf(kind, { ...current, stored }));
  if (isSameSpec) return generation === 0 ? undefined : generation;
  return Math.max(1, generation) + 1;
}

/**
 * The parts whose change increments the generation. They are compared with defaults, so a change of
 * notation does not count.
 */
function specOf(kind: Kind, object: CachedObject): JsonObject {
  const shown = shownObject(kind, object);
  return {
    fields: kind.hasStatus ? omit(shown, "metadata", "status") : omit(shown, "metadata"),
    isBeingDeleted: at(shown, "metadata", "deletionTimestamp") !== undefined,
    // A Deployment's annotations are copied to its ReplicaSets.
    annotations: kind.kind === "Deployment" ? at(shown, "metadata", "annotations") : undefined,
    labels: isBuiltIn(kind, "EndpointSlice") ? at(shown, "metadata", "labels") : undefined,
  };
}
