/** What the store keeps of an object that a client wants. */

import type { CachedObject } from "../cache/cached-object.ts";
import { establish } from "../kinds/established.ts";
import { apiVersionOf, type Kind } from "../kinds/kind.ts";
import { toServedVersion, toStoredVersion } from "../kinds/versions.ts";
import { isObject, isSame, type JsonObject, omit } from "../values/json.ts";
import { at, numberAt, objectAt, textAt } from "../values/read.ts";
import { timestamp } from "../values/timestamp.ts";
import { shownObject, withChanged, withoutShown } from "./shown-object.ts";
import type { WriteRequest } from "./write-object.ts";

/** Groups whose kinds count the changes of their specification. */
const countedGroups = new Set([
  ..."apps batch policy networking.k8s.io admissionregistration.k8s.io".split(" "),
  ..."apiextensions.k8s.io flowcontrol.apiserver.k8s.io scheduling.k8s.io".split(" "),
]);
const countedKinds = new Set(["Pod", "ReplicationController"]);

const identity = ["apiVersion", "kind", "metadata"];
/** What clients do not decide. */
const ownMetadata = [
  ..."name namespace resourceVersion selfLink uid creationTimestamp generation".split(" "),
  "deletionTimestamp",
  "deletionGracePeriodSeconds",
];

/** @param created What a new object gets. */
export function toStored(
  { kind, namespace, name, part, isDeletion }: Omit<WriteRequest, "change" | "expects">,
  wanted: JsonObject,
  current: CachedObject | undefined,
  created: JsonObject,
): JsonObject {
  const before = current?.stored;
  const content = current === undefined ? wanted : unshown(kind, wanted, current);
  const rest = omit(content, ...identity, "status");
  const isStatus = part === "status";
  const fields = isStatus ? omit(before ?? {}, ...identity, "status") : rest;
  const { status } = kind.hasStatus && !isStatus ? (before ?? {}) : content;
  const own = metadataOf(
    isStatus ? metadataWithStatus(kind, content, before) : content,
    before,
    created,
  );

  const object: JsonObject = {
    apiVersion: apiVersionOf(kind),
    kind: kind.kind,
    metadata: { ...(isDeletion === true ? { deletionTimestamp: timestamp() } : {}), ...own },
    ...fields,
    ...(status === undefined ? {} : { status }),
  };
  const hasNamespace = current === undefined || current.ref.namespace !== undefined;
  const metadata = {
    name,
    ...(namespace !== undefined && hasNamespace ? { namespace } : {}),
    ...objectAt(object, "metadata"),
  };
  const stored = toStoredVersion(kind, establish(kind, { ...object, metadata }), before);
  return { ...stored, metadata: { ...metadata, ...generationOf(kind, stored, current, isStatus) } };
}

/** The short form of what is wanted, with all that the short form would show otherwise. */
function unshown(kind: Kind, wanted: JsonObject, current: CachedObject): JsonObject {
  const before = toServedVersion(kind, current.stored);
  const short = withoutShown(wanted, shownObject(kind, current), before) as JsonObject;
  const shows = shownObject(kind, { ...current, stored: toStoredVersion(kind, short) });
  const { status } = short;
  const metadata = objectAt(short, "metadata");
  // A Job shows its template's labels only while it has none of its own.
  const labels =
    kind.kind === "Job" && metadata["labels"] !== undefined
      ? { labels: at(wanted, "metadata", "labels") }
      : {};
  return {
    ...(withChanged(short, wanted, shows) as JsonObject),
    metadata: { ...metadata, ...labels },
    status,
  };
}

/** Of built-in kinds, a write of the status also sets annotations: a Deployment's controller writes its revision so. */
function metadataWithStatus(
  kind: Kind,
  content: JsonObject,
  before: JsonObject | undefined,
): JsonObject {
  const names = kind.custom === undefined ? ["managedFields", "annotations"] : ["managedFields"];
  const given = Object.entries(objectAt(content, "metadata")).filter(([name]) =>
    names.includes(name),
  );
  return { metadata: { ...objectAt(before, "metadata"), ...Object.fromEntries(given) } };
}

/** What clients decide of the metadata, and what only the server does. */
function metadataOf(
  object: JsonObject,
  before: JsonObject | undefined,
  created: JsonObject,
): JsonObject {
  const given = omit(objectAt(object, "metadata"), ...ownMetadata);
  const known = before === undefined ? created : objectAt(before, "metadata");
  const { uid, creationTimestamp, managedFields } = known;
  const deletionTimestamp = textAt(known, "deletionTimestamp");
  const emptied = Object.entries(given).filter(
    ([, value]) => !isObject(value) || Object.keys(value).length > 0,
  );
  return {
    ...(managedFields === undefined ? {} : { managedFields }),
    ...Object.fromEntries(emptied),
    ...(uid === undefined ? {} : { uid }),
    ...(typeof creationTimestamp === "string" ? { creationTimestamp } : {}),
    ...(deletionTimestamp === undefined ? {} : { deletionTimestamp }),
  };
}

function generationOf(
  kind: Kind,
  stored: JsonObject,
  current: CachedObject | undefined,
  isStatus: boolean,
): JsonObject {
  const isCounted =
    kind.custom !== undefined || countedGroups.has(kind.group) || countedKinds.has(kind.kind);
  if (!isCounted) return {};
  if (current === undefined) return { generation: 1 };
  const known = numberAt(current.stored, "metadata", "generation");
  if (isStatus || isSame(countedParts(kind, current), countedParts(kind, { ...current, stored }))) {
    return known === 0 ? {} : { generation: known };
  }
  return { generation: Math.max(1, known) + 1 };
}

/** What begins a new generation when it changes. As shown, so that another spelling of the same begins none. */
function countedParts(kind: Kind, object: CachedObject): JsonObject {
  const shown = shownObject(kind, object);
  return {
    fields: omit(shown, "metadata", ...(kind.hasStatus ? ["status"] : [])),
    deletion: at(shown, "metadata", "deletionTimestamp"),
    // They are copied to its ReplicaSets.
    annotations: kind.kind === "Deployment" ? at(shown, "metadata", "annotations") : undefined,
  };
}
