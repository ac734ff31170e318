/** Table columns for configuration, storage, RBAC and cluster kinds. */

import { isEstablished } from "../kinds/established.ts";
import { ageOf } from "../values/age.ts";
import { type Json, type JsonObject, plainText } from "../values/json.ts";
import { at, listAt, objectAt, textAt } from "../values/read.ts";
import { age, type Column, column, createdAt, joined, valueAt, wide } from "./column.ts";

const size = (value: Json | undefined): number => Object.keys(objectAt(value)).length;
const trueOrFalse =
  (...path: readonly string[]): Column["cell"] =>
  (object) =>
    plainText(at(object, ...path) ?? false);

const shortModes: Readonly<Record<string, string>> = {
  ReadWriteOnce: "RWO",
  ReadOnlyMany: "ROX",
  ReadWriteMany: "RWX",
  ReadWriteOncePod: "RWOP",
};
const modes =
  (part: string): Column["cell"] =>
  (object) =>
    joined(
      listAt(object, part, "accessModes").map(
        (mode) => shortModes[plainText(mode)] ?? plainText(mode),
      ),
      "",
    );

function subjects(kind: string): Column["cell"] {
  return (object) =>
    listAt(object, "subjects")
      .filter((one) => at(one, "kind") === kind)
      .map((one) => {
        const namespace = textAt(one, "namespace");
        return `${namespace === undefined ? "" : `${namespace}/`}${textAt(one, "name")}`;
      })
      .join(", ");
}

const bindingColumns: readonly Column[] = [
  column(
    "Role",
    (object) => `${textAt(object, "roleRef", "kind")}/${textAt(object, "roleRef", "name")}`,
  ),
  age,
  wide("Users", subjects("User")),
  wide("Groups", subjects("Group")),
  wide("ServiceAccounts", subjects("ServiceAccount")),
];

function metricTarget(metric: Json): string {
  const type = textAt(metric, "type") ?? "";
  const source = objectAt(metric, `${type[0]?.toLowerCase() ?? ""}${type.slice(1)}`);
  const average = at(source, "target", "averageUtilization");
  const value = at(source, "target", "averageValue") ?? at(source, "target", "value");
  const target = average === undefined ? plainText(value ?? "<auto>") : `${plainText(average)}%`;
  const name = textAt(source, "name");
  return `${name === undefined ? "" : `${name}: `}<unknown>/${target}`;
}

/** `pods: 0/10` for each resource that a quota limits. */
function quotaText(selects: (name: string) => boolean): Column["cell"] {
  return (quota) =>
    Object.entries(objectAt(quota, "status", "hard"))
      .filter(([name]) => selects(name))
      .toSorted(([a], [b]) => (a < b ? -1 : 1))
      .map(([name, hard]) => {
        const used = at(quota, "status", "used", name) ?? "0";
        return `${name}: ${plainText(used)}/${plainText(hard)}`;
      })
      .join(", ");
}

function nodeStatus(node: JsonObject): string {
  const ready = listAt(node, "status", "conditions").find((one) => at(one, "type") === "Ready");
  const isReady = at(ready, "status") === "True";
  const status = ready === undefined ? "Unknown" : isReady ? "Ready" : "NotReady";
  return at(node, "spec", "unschedulable") === true ? `${status},SchedulingDisabled` : status;
}

const rolePrefix = "node-role.kubernetes.io/";

function nodeRoles(node: JsonObject): string {
  const labels = Object.keys(objectAt(node, "metadata", "labels"));
  const roles = labels.filter((key) => key.startsWith(rolePrefix));
  return joined(roles.map((key) => key.slice(rolePrefix.length)).toSorted());
}

function nodeAddress(type: string): Column["cell"] {
  return (node) =>
    textAt(
      listAt(node, "status", "addresses").find((one) => at(one, "type") === type),
      "address",
    ) ?? "<none>";
}

function info(field: string): Column["cell"] {
  return (node) => textAt(node, "status", "nodeInfo", field) ?? "<unknown>";
}

function kernelVersion(node: JsonObject): string {
  const version = plainText(info("kernelVersion")(node));
  const architecture = textAt(node, "status", "nodeInfo", "architecture");
  return architecture === undefined ? version : `${version} (${architecture})`;
}

function servedVersions(definition: JsonObject): string {
  return listAt(definition, "spec", "versions")
    .filter((one) => at(one, "served") !== false)
    .map((one) => `${textAt(one, "name")}${at(one, "storage") === true ? "(storage)" : ""}`)
    .toSorted()
    .join(",");
}

function eventTime(event: JsonObject, ...fields: readonly string[]): string {
  const known = fields.flatMap((field) => textAt(event, field) ?? []);
  return ageOf(known[0]);
}

export const otherColumns: Readonly<Record<string, readonly Column[]>> = {
  ConfigMap: [
    column("Data", (object) => plainText(size(object["data"]) + size(object["binaryData"]))),
    age,
  ],
  Secret: [
    column("Type", valueAt("type")()),
    column("Data", (object) => plainText(size(object["data"]))),
    age,
  ],
  Namespace: [column("Status", valueAt("status", "phase")()), age],
  ServiceAccount: [age],
  Event: [
    column("Last Seen", (one) => eventTime(one, "lastTimestamp", "firstTimestamp", "eventTime")),
    column("Type", valueAt("type")()),
    column("Reason", valueAt("reason")()),
    column("Object", (one) => {
      const kind = textAt(one, "involvedObject", "kind")?.toLowerCase() ?? "";
      const name = textAt(one, "involvedObject", "name");
      return name === undefined ? kind : `${kind}/${name}`;
    }),
    wide("Subobject", valueAt("involvedObject", "fieldPath")()),
    wide("Source", (one) =>
      joined(
        [textAt(one, "source", "component"), textAt(one, "source", "host")].filter(
          (text) => text !== undefined,
        ),
        "",
      ),
    ),
    column("Message", (one) => textAt(one, "message")?.trim() ?? ""),
    wide("First Seen", (one) => eventTime(one, "firstTimestamp", "eventTime")),
    wide("Count", (one) => at(one, "count") ?? 1),
    wide("Name", valueAt("metadata", "name")()),
  ],
  PersistentVolumeClaim: [
    column("Status", (object) =>
      at(object, "metadata", "deletionTimestamp") === undefined
        ? (textAt(object, "status", "phase") ?? "")
        : "Terminating",
    ),
    column("Volume", valueAt("spec", "volumeName")()),
    column("Capacity", valueAt("status", "capacity", "storage")()),
    column("Access Modes", modes("status")),
    column("StorageClass", valueAt("spec", "storageClassName")()),
    column("VolumeAttributesClass", valueAt("spec", "volumeAttributesClassName")("<unset>")),
    age,
    wide("VolumeMode", valueAt("spec", "volumeMode")("<unset>")),
  ],
  PersistentVolume: [
    column("Capacity", valueAt("spec", "capacity", "storage")()),
    column("Access Modes", modes("spec")),
    column("Reclaim Policy", valueAt("spec", "persistentVolumeReclaimPolicy")()),
    column("Status", (object) =>
      at(object, "metadata", "deletionTimestamp") === undefined
        ? (textAt(object, "status", "phase") ?? "")
        : "Terminating",
    ),
    column("Claim", (object) => {
      const claim = at(object, "spec", "claimRef");
      return claim === undefined ? "" : `${textAt(claim, "namespace")}/${textAt(claim, "name")}`;
    }),
    column("StorageClass", valueAt("spec", "storageClassName")()),
    column("VolumeAttributesClass", valueAt("spec", "volumeAttributesClassName")("<unset>")),
    column("Reason", valueAt("status", "reason")()),
    age,
    wide("VolumeMode", valueAt("spec", "volumeMode")("<unset>")),
  ],
  StorageClass: [
    column("Provisioner", valueAt("provisioner")()),
    column("ReclaimPolicy", valueAt("reclaimPolicy")()),
    column("VolumeBindingMode", valueAt("volumeBindingMode")()),
    column("AllowVolumeExpansion", trueOrFalse("allowVolumeExpansion")),
    age,
  ],
  VolumeAttributesClass: [column("DriverName", valueAt("driverName")()), age],
  RoleBinding: bindingColumns,
  ClusterRoleBinding: bindingColumns,
  Role: [createdAt],
  ClusterRole: [createdAt],
  CustomResourceDefinition: [
    column("Scope", valueAt("spec", "scope")()),
    column("Versions", servedVersions),
    createdAt,
    wide("Group", valueAt("spec", "group")()),
    wide("Kind", valueAt("spec", "names", "kind")()),
    wide("ShortNames", (one) =>
      listAt(one, "spec", "names", "shortNames").map(plainText).join(","),
    ),
    wide("Established", isEstablished),
  ],
  LimitRange: [createdAt],
  HorizontalPodAutoscaler: [
    column("Reference", (object) => {
      const target = at(object, "spec", "scaleTargetRef");
      return `${textAt(target, "kind")}/${textAt(target, "name")}`;
    }),
    column("Targets", (object) => {
      const percentage = at(object, "spec", "targetCPUUtilizationPercentage");
      if (percentage !== undefined) return `cpu: <unknown>/${plainText(percentage)}%`;
      const metrics = listAt(object, "spec", "metrics").map(metricTarget);
      const more = metrics.length > 2 ? ` + ${metrics.length - 2} more...` : "";
      return metrics.length === 0 ? "<none>" : `${metrics.slice(0, 2).join(", ")}${more}`;
    }),
    column("MinPods", (object) => plainText(at(object, "spec", "minReplicas") ?? "<unset>")),
    column("MaxPods", valueAt("spec", "maxReplicas")(0)),
    column("Replicas", valueAt("status", "currentReplicas")(0)),
    age,
  ],
  PriorityClass: [
    column("Value", valueAt("value")(0)),
    column("Global-Default", valueAt("globalDefault")(false)),
    age,
    column("PreemptionPolicy", valueAt("preemptionPolicy")("PreemptLowerPriority")),
  ],
  ResourceQuota: [
    column(
      "Request",
      quotaText((name) => !name.startsWith("limits.")),
    ),
    column(
      "Limit",
      quotaText((name) => name.startsWith("limits.")),
    ),
    age,
  ],
  Lease: [column("Holder", valueAt("spec", "holderIdentity")()), age],
  RuntimeClass: [column("Handler", valueAt("handler")()), age],
  ValidatingWebhookConfiguration: [
    column("Webhooks", (object) => listAt(object, "webhooks").length),
    age,
  ],
  MutatingWebhookConfiguration: [
    column("Webhooks", (object) => listAt(object, "webhooks").length),
    age,
  ],
  Node: [
    column("Status", nodeStatus),
    column("Roles", nodeRoles),
    age,
    column("Version", valueAt("status", "nodeInfo", "kubeletVersion")()),
    wide("Internal-IP", nodeAddress("InternalIP")),
    wide("External-IP", nodeAddress("ExternalIP")),
    wide("OS-Image", info("osImage")),
    wide("Kernel-Version", kernelVersion),
    wide("Container-Runtime", info("containerRuntimeVersion")),
  ],
};
