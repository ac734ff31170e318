/**
 * Defaults in Pod templates that earlier releases lacked. Adding one on read changes the stored
 * templates too, which rolls a workload out if its controller remembers the old template. In those
 * cases a write stores the default instead.
 */

import type { Kind } from "../kinds/kind.ts";
import { jsonFieldsOf, typeName } from "../schema/schema.ts";
import { isList, isObject, isSame, type Json, type JsonObject, mapValues } from "../values/json.ts";
import { roundedToMillis } from "../values/quantity.ts";
import { at, textAt } from "../values/read.ts";
import { pullPolicyOf, shownPullPolicyOf } from "./pull-policy.ts";

const rbd = { pool: "rbd", user: "admin", keyring: "/etc/ceph/keyring" };
const iscsi = { iscsiInterface: "default" };
const scaleIo = { storageMode: "ThinProvisioned", fsType: "xfs" };

const constants: Readonly<Record<string, JsonObject>> = {
  "core.v1.AzureDiskVolumeSource": {
    cachingMode: "ReadWrite",
    fsType: "ext4",
    kind: "Shared",
    readOnly: false,
  },
  "core.v1.FileKeySelector": { optional: false },
  "core.v1.ISCSIPersistentVolumeSource": iscsi,
  "core.v1.ISCSIVolumeSource": iscsi,
  "core.v1.RBDPersistentVolumeSource": rbd,
  "core.v1.RBDVolumeSource": rbd,
  "core.v1.ScaleIOPersistentVolumeSource": scaleIo,
  "core.v1.ScaleIOVolumeSource": scaleIo,
};

/** Returns the same object if it has them all. */
export function withLateDefaults(object: JsonObject, type: string): JsonObject {
  if (type === "core.v1.ImageVolumeSource") {
    return withMissing(object, type, { pullPolicy: pullPolicyOf(textAt(object, "reference")) });
  }
  const constant = constants[type];
  if (constant !== undefined) return withMissing(object, type, constant);
  const rounded = withRoundedResources(object, type);
  return type === "core.v1.PodSpec" ? withAccountAlias(rounded) : rounded;
}

function withMissing(object: JsonObject, type: string, defaults: JsonObject): JsonObject {
  const isMissing = (name: string): boolean =>
    (object[name] ?? null) === null ||
    (object[name] === "" && jsonFieldsOf(type)?.get(name)?.isPointer === false);
  const missing = mapValues(defaults, (value, name) => (isMissing(name) ? value : undefined));
  return withChanges(object, missing);
}

/** If the two names of the service account differ, the deprecated one gives way. */
function withAccountAlias(spec: JsonObject): JsonObject {
  const name = textAt(spec, "serviceAccountName");
  const alias = textAt(spec, "serviceAccount") ?? name;
  return name === undefined || alias === name ? spec : { ...spec, serviceAccount: name };
}

const resourceFields = new Map<string, readonly string[]>();

/** The core group counts resources in thousandths. */
function withRoundedResources(object: JsonObject, type: string): JsonObject {
  const names = resourceFields.getOrInsertComputed(type, () =>
    [...(type.startsWith("core.") ? (jsonFieldsOf(type)?.values() ?? []) : [])]
      .filter((field) => field.type === "quantity" && field.holds === "map")
      .map(({ name }) => name),
  );
  const changed: JsonObject = {};
  for (const name of names) {
    const amounts = object[name];
    if (!isObject(amounts)) continue;
    const rounded = mapValues(amounts, roundedToMillis);
    if (!isSame(rounded, amounts)) changed[name] = rounded;
  }
  return withChanges(object, changed);
}

function withChanges(object: JsonObject, changed: JsonObject): JsonObject {
  return Object.keys(changed).length === 0 ? object : { ...object, ...changed };
}

/** Whether the kind's templates are kept in ControllerRevisions, which get no defaults. */
export function keepsRevisions({ kind }: Kind): boolean {
  return kind === "DaemonSet" || kind === "StatefulSet";
}

/** A ReplicaSet has stored the pull policy that its Deployment was shown with. */
function withPullPolicy(object: JsonObject, type: string): JsonObject {
  if (type !== "core.v1.Container" && type !== "core.v1.EphemeralContainer") return object;
  const image = textAt(object, "image");
  const imagePullPolicy = pullPolicyOf(image);
  const isShown = imagePullPolicy === shownPullPolicyOf(image);
  return isShown ? object : withMissing(object, type, { imagePullPolicy });
}

const kindsWithPods = new Set([
  "CronJob",
  "DaemonSet",
  "Deployment",
  "Job",
  "Pod",
  "PodTemplate",
  "ReplicaSet",
  "ReplicationController",
  "StatefulSet",
]);

/**
 * Adds the defaults that cannot be added on read. An object that was stored without them stays so.
 *
 * @param before The stored object.
 */
export function withStoredDefaults(
  kind: Kind,
  desired: JsonObject,
  before: JsonObject | undefined,
): JsonObject {
  if (!kindsWithPods.has(kind.kind)) return desired;
  const add: Edit = keepsRevisions(kind)
    ? (object, type) => withPullPolicy(withLateDefaults(object, type), type)
    : withPullPolicy;
  const completed = editStructs(desired, typeName(kind), add);
  if (completed === desired || before === undefined) return completed;
  return editStructs(before, typeName(kind), add) === before ? completed : desired;
}

type Edit = (object: JsonObject, type: string) => JsonObject;

/** Edits the object and every struct in it. Returns the same object if nothing has changed. */
function editStructs(object: JsonObject, type: string, edit: Edit): JsonObject {
  const fields = jsonFieldsOf(type);
  if (fields === undefined || type === "meta.ObjectMeta") return object;
  const result = edit(object, type);
  const changed: JsonObject = {};
  for (const name of Object.keys(object)) {
    const field = fields.get(name);
    const value = at(result, name);
    if (field === undefined || typeof value !== "object") continue;
    const editItem = (item: Json): Json =>
      isObject(item) ? editStructs(item, field.type, edit) : item;
    const items = isList(value) ? value : [value];
    const edited = items.map(editItem);
    if (edited.some((item, index) => item !== items[index]))
      changed[name] = isList(value) ? edited : edited[0];
  }
  return withChanges(result, changed);
}
