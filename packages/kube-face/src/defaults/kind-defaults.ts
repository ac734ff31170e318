/**
 * What kube-apiserver adds to whole objects of some kinds, in addition to the defaults of their
 * types.
 */

import { defaultNames } from "../kinds/established.ts";
import { withGoEscapes } from "../values/go-json.ts";
import { isObject, type Json, type JsonObject, plainText } from "../values/json.ts";
import { amountOf } from "../values/quantity.ts";
import { at, listAt, objectAt, textAt } from "../values/read.ts";
import { qualityOfService, withPodResources } from "./pod-resources.ts";
import { jobSpec, withTypeDefaults } from "./type-defaults.ts";

export const nameLabel = "kubernetes.io/metadata.name";
export const templateGenerationKey = "deprecated.daemonset.template.generation";

type Defaults = Readonly<Record<string, (object: JsonObject) => JsonObject>>;

/** Added when a request is decoded. The client that sent it owns these fields. */
export const decodingDefaults: Defaults = {
  Namespace: withNameLabel,
  Pod: podDefaults,
  StatefulSet: claimDefaults,
  DaemonSet: daemonSetDefaults,
  Job: (job) => ({ ...job, spec: withTypeDefaults(objectAt(job, "spec"), jobSpec) }),
  ReplicationController: withTemplateLabels,
  ControllerRevision: withComparableData,
  CustomResourceDefinition: definitionDefaults,
};

/** Added afterwards, by admission or by allocation. No client owns these fields. */
export const serverDefaults: Defaults = {
  Namespace: namespaceDefaults,
  HorizontalPodAutoscaler: withCurrentMetrics,
  DeviceTaintRule: (rule) => withSpec(rule, { taint: timed(at(rule, "spec", "taint"), rule) }),
  ResourceSlice: withTimedTaints,
  Pod: admitPod,
  Job: jobDefaults,
  PersistentVolumeClaim: (claim) =>
    protectedBy("kubernetes.io/pvc-protection", withDataSources(claim)),
  PersistentVolume: (volume) => protectedBy("kubernetes.io/pv-protection", volume),
};

/** Defaults that apply to a Pod, but not to a Pod template. */
function podDefaults(pod: JsonObject): JsonObject {
  const spec: JsonObject = { enableServiceLinks: true, containers: [], ...objectAt(pod, "spec") };
  for (const field of ["containers", "initContainers"].filter((name) => name in spec)) {
    const containers = listAt(spec, field).map(withRequests);
    spec[field] = spec["hostNetwork"] === true ? containers.map(withHostPorts) : containers;
  }
  if (amountOf(spec["terminationGracePeriodSeconds"]) < 0)
    spec["terminationGracePeriodSeconds"] = 1;
  return { ...pod, spec };
}

/** On the host's network, every port of a container is one of the host. */
function withHostPorts(container: Json): Json {
  if (!isObject(container) || container["ports"] === undefined) return container;
  const ports = listAt(container, "ports").map((port) =>
    isObject(port) ? { hostPort: port["containerPort"], ...port } : port,
  );
  return { ...container, ports };
}

function admitPod(pod: JsonObject): JsonObject {
  const spec = withPodResources(objectAt(pod, "spec"));
  const priority =
    spec["priorityClassName"] === undefined
      ? { priority: 0, preemptionPolicy: "PreemptLowerPriority" }
      : {};
  const tolerations = listAt(spec, "tolerations");
  const missing = nodeFailureTolerations.filter(
    ({ key }) => !tolerations.some((one) => (textAt(one, "key") ?? key) === key),
  );
  return {
    ...pod,
    spec: {
      ...priority,
      ...spec,
      tolerations: [...tolerations, ...missing],
    },
    status: {
      phase: "Pending",
      qosClass: qualityOfService(spec),
      ...objectAt(pod, "status"),
    },
  };
}

/** A container's requests default to its limits. */
function withRequests(container: Json): Json {
  const resources = objectAt(container, "resources");
  const limits = objectAt(resources, "limits");
  if (!isObject(container) || Object.keys(limits).length === 0) return container;
  const requests = { ...limits, ...objectAt(resources, "requests") };
  return { ...container, resources: { ...resources, requests } };
}

/** The default tolerations, which keep a Pod for five minutes on a node that has failed. */
const nodeFailureTolerations = ["not-ready", "unreachable"].map((state) => ({
  effect: "NoExecute",
  key: `node.kubernetes.io/${state}`,
  operator: "Exists",
  tolerationSeconds: 300,
}));

/** Claim templates are shown as complete claims. */
function claimDefaults(set: JsonObject): JsonObject {
  const spec = objectAt(set, "spec");
  const templates = listAt(spec, "volumeClaimTemplates");
  if (templates.length === 0) return set;
  const claim = { apiVersion: "v1", kind: "PersistentVolumeClaim" };
  const volumeClaimTemplates = templates.map((one) => (isObject(one) ? { ...claim, ...one } : one));
  return { ...set, spec: { ...spec, volumeClaimTemplates } };
}

function withNameLabel(namespace: JsonObject): JsonObject {
  const metadata = objectAt(namespace, "metadata");
  const name = textAt(metadata, "name") ?? "";
  const labels = { ...objectAt(metadata, "labels"), [nameLabel]: name };
  return { ...namespace, metadata: { ...metadata, labels } };
}

function namespaceDefaults(namespace: JsonObject): JsonObject {
  const isTerminating = at(namespace, "metadata", "deletionTimestamp") !== undefined;
  const phase = isTerminating ? "Terminating" : "Active";
  const spec = { finalizers: ["kubernetes"], ...objectAt(namespace, "spec") };
  return { ...namespace, spec, status: { ...objectAt(namespace, "status"), phase } };
}

/** The DaemonSet controller still reads this deprecated annotation. */
function daemonSetDefaults(set: JsonObject): JsonObject {
  const metadata = objectAt(set, "metadata");
  const generation = plainText(metadata["generation"] ?? 1);
  const annotations = {
    [templateGenerationKey]: generation,
    ...objectAt(metadata, "annotations"),
  };
  return { ...set, metadata: { ...metadata, annotations } };
}

/**
 * Controllers compare these bytes with a template that they serialize. If an `&&` differs in its
 * escapes, they add revisions and replace Pods without end.
 */
function withComparableData(revision: JsonObject): JsonObject {
  const { data } = revision;
  return data === undefined ? revision : { ...revision, data: withGoEscapes(data) };
}

/** Adds the generated selector and labels, which contain the Job's uid. */
function jobDefaults(job: JsonObject): JsonObject {
  const spec = objectAt(job, "spec");
  const uid = at(job, "metadata", "uid") ?? "";
  if (spec["manualSelector"] === true) return withTemplateLabels(job);
  const name = at(job, "metadata", "name") ?? "";
  const own: JsonObject = {
    "batch.kubernetes.io/controller-uid": uid,
    "batch.kubernetes.io/job-name": name,
    "controller-uid": uid,
    "job-name": name,
  };
  const labelled = (object: JsonObject): JsonObject => {
    const metadata = objectAt(object, "metadata");
    return {
      ...object,
      metadata: { ...metadata, labels: { ...own, ...objectAt(metadata, "labels") } },
    };
  };
  const matchLabels = {
    "batch.kubernetes.io/controller-uid": uid,
    ...objectAt(spec, "selector", "matchLabels"),
  };
  const selector = { ...objectAt(spec, "selector"), matchLabels };
  const template = labelled(objectAt(spec, "template"));
  return withTemplateLabels({ ...job, spec: { ...spec, selector, template } });
}

/** An object without labels of its own has those of its template. */
function withTemplateLabels(object: JsonObject): JsonObject {
  const labels = at(object, "spec", "template", "metadata", "labels");
  if (labels === undefined) return object;
  return { ...object, metadata: { labels, ...objectAt(object, "metadata") } };
}

/**
 * Finalizers that a cluster adds to volumes and claims. They are shown, but do not delay a deletion
 * here.
 */
export const volumeFinalizers: ReadonlySet<Json> = new Set([
  "kubernetes.io/pvc-protection",
  "kubernetes.io/pv-protection",
]);

function protectedBy(finalizer: string, object: JsonObject): JsonObject {
  return { ...object, metadata: { finalizers: [finalizer], ...objectAt(object, "metadata") } };
}

function definitionDefaults(definition: JsonObject): JsonObject {
  return withSpec(definition, { names: defaultNames(objectAt(definition, "spec", "names")) });
}

/** Each of the two fields defaults to the other, but only the newer one can name a namespace. */
function withDataSources(claim: JsonObject): JsonObject {
  const { dataSource, dataSourceRef } = objectAt(claim, "spec");
  const source = dataSource ?? dataSourceRef;
  if (source === undefined || textAt(source, "namespace") !== undefined) return claim;
  return withSpec(claim, { dataSource: source, dataSourceRef: dataSourceRef ?? source });
}

function withSpec(object: JsonObject, fields: JsonObject): JsonObject {
  return { ...object, spec: { ...objectAt(object, "spec"), ...fields } };
}

function withCurrentMetrics(autoscaler: JsonObject): JsonObject {
  if (autoscaler["apiVersion"] === "autoscaling/v1") return autoscaler;
  return { ...autoscaler, status: { currentMetrics: null, ...objectAt(autoscaler, "status") } };
}

/** A cluster records the time of the write. A read must show the same time whenever it is made. */
function timed(taint: Json | undefined, object: JsonObject): JsonObject {
  const created = textAt(object, "metadata", "creationTimestamp");
  return { ...(created === undefined ? {} : { timeAdded: created }), ...objectAt(taint) };
}

function withTimedTaints(slice: JsonObject): JsonObject {
  if (at(slice, "spec", "devices") === undefined) return slice;
  const devices = listAt(slice, "spec", "devices").map((device) =>
    isObject(device) && device["taints"] !== undefined
      ? { ...device, taints: listAt(device, "taints").map((taint) => timed(taint, slice)) }
      : device,
  );
  return withSpec(slice, { devices });
}
