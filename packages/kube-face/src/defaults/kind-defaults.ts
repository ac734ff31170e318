/**
 * What kube-apiserver adds to whole objects of some kinds, in addition to the defaults of their
 * types.
 */

import { defaultNames } from "../kinds/established.ts";
import type { Kind } from "../kinds/kind.ts";
import { isObject, type Json, type JsonObject, plainText } from "../values/json.ts";
import { at, listAt, objectAt, textAt } from "../values/read.ts";
import { jobSpec, matching, withTypeDefaults } from "./type-defaults.ts";

const pending = { status: { phase: "Pending" } };
const withLoadBalancer = { status: { loadBalancer: {} } };
const empty = { status: {} };

const emptyNodeStatus = {
  daemonEndpoints: { kubeletEndpoint: { Port: 0 } },
  nodeInfo: {
    architecture: "",
    bootID: "",
    containerRuntimeVersion: "",
    kernelVersion: "",
    kubeProxyVersion: "",
    kubeletVersion: "",
    machineID: "",
    operatingSystem: "",
    osImage: "",
    systemUUID: "",
  },
};

const parts: Readonly<Record<string, JsonObject>> = {
  Node: { spec: {} },
  Namespace: { spec: {} },
  NetworkPolicy: { spec: {} },
  Pod: pending,
  PersistentVolumeClaim: pending,
  PersistentVolume: pending,
  Service: withLoadBalancer,
  Ingress: withLoadBalancer,
  StatefulSet: empty,
  "HorizontalPodAutoscaler/v1": { status: { currentReplicas: 0, desiredReplicas: 0 } },
  "HorizontalPodAutoscaler/v2": { status: { currentMetrics: null, desiredReplicas: 0 } },
  DaemonSet: empty,
  PodDisruptionBudget: empty,
  Deployment: empty,
  Job: empty,
  CronJob: empty,
  ReplicaSet: empty,
  ReplicationController: empty,
  ResourceQuota: empty,
  CSINode: empty,
  DeviceTaintRule: empty,
};

/** The `spec` and `status` to show if the manifest has none. */
export function emptyParts({ kind, version }: Kind): JsonObject {
  return parts[kind] ?? parts[`${kind}/${version}`] ?? {};
}

type Defaults = Readonly<Record<string, (object: JsonObject) => JsonObject>>;

/** Added when a request is decoded. The client that sent it owns these fields. */
export const decodingDefaults: Defaults = {
  Namespace: withNameLabel,
  Pod: podDefaults,
  StatefulSet: claimDefaults,
  DaemonSet: daemonSetDefaults,
  Job: (job) => ({ ...job, spec: withTypeDefaults(objectAt(job, "spec"), jobSpec) }),
  CustomResourceDefinition: definitionDefaults,
  MutatingAdmissionPolicy: (policy) => matchDefaults(policy, "matchConstraints"),
  MutatingAdmissionPolicyBinding: (binding) => matchDefaults(binding, "matchResources"),
};

/** Added afterwards, by admission or by allocation. No client owns these fields. */
export const serverDefaults: Defaults = {
  Namespace: withPhase,
  Node: nodeDefaults,
  Pod: admitPod,
  Job: jobDefaults,
  PersistentVolumeClaim: (claim) => protectedBy("kubernetes.io/pvc-protection", claim),
  PersistentVolume: (volume) => protectedBy("kubernetes.io/pv-protection", volume),
};

/** Defaults that apply to a Pod, but not to a Pod template. */
function podDefaults(pod: JsonObject): JsonObject {
  const spec = objectAt(pod, "spec");
  const containers = listAt(spec, "containers").map(withRequests);
  return { ...pod, spec: { enableServiceLinks: true, ...spec, containers } };
}

function admitPod(pod: JsonObject): JsonObject {
  const spec = objectAt(pod, "spec");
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
      qosClass: qualityOfService([
        ...listAt(spec, "containers"),
        ...listAt(spec, "initContainers").map(withRequests),
      ]),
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
  const claim = { apiVersion: "v1", kind: "PersistentVolumeClaim", status: { phase: "Pending" } };
  const volumeClaimTemplates = templates.map((one) => (isObject(one) ? { ...claim, ...one } : one));
  return { ...set, spec: { ...spec, volumeClaimTemplates } };
}

/** A Node's allocatable resources default to its capacity. */
function nodeDefaults(node: JsonObject): JsonObject {
  const status = objectAt(node, "status");
  const { capacity } = status;
  const allocatable = capacity === undefined ? {} : { allocatable: capacity };
  return { ...node, status: { ...emptyNodeStatus, ...allocatable, ...status } };
}

function withNameLabel(namespace: JsonObject): JsonObject {
  const metadata = objectAt(namespace, "metadata");
  const name = textAt(metadata, "name") ?? "";
  const labels = { "kubernetes.io/metadata.name": name, ...objectAt(metadata, "labels") };
  return { ...namespace, metadata: { ...metadata, labels } };
}

function withPhase(namespace: JsonObject): JsonObject {
  const isTerminating = at(namespace, "metadata", "deletionTimestamp") !== undefined;
  const phase = isTerminating ? "Terminating" : "Active";
  return { ...namespace, status: { ...objectAt(namespace, "status"), phase } };
}

/** The DaemonSet controller still reads this deprecated annotation. */
function daemonSetDefaults(set: JsonObject): JsonObject {
  const metadata = objectAt(set, "metadata");
  const generation = plainText(metadata["generation"] ?? 1);
  const annotations = {
    "deprecated.daemonset.template.generation": generation,
    ...objectAt(metadata, "annotations"),
  };
  return { ...set, metadata: { ...metadata, annotations } };
}

/** Adds the generated selector and labels, which contain the Job's uid. */
function jobDefaults(job: JsonObject): JsonObject {
  const spec = objectAt(job, "spec");
  const uid = at(job, "metadata", "uid") ?? "";
  if (spec["manualSelector"] === true) return job;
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
  const selector = { matchLabels: { "batch.kubernetes.io/controller-uid": uid } };
  const template = labelled(objectAt(spec, "template"));
  const metadata = {
    labels: objectAt(template, "metadata", "labels"),
    ...objectAt(job, "metadata"),
  };
  return { ...job, metadata, spec: { selector, ...spec, template } };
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
  const spec = objectAt(definition, "spec");
  const names = defaultNames(objectAt(spec, "names"));
  return {
    ...definition,
    spec: {
      ...spec,
      conversion: spec["conversion"] ?? { strategy: "None" },
      names,
    },
  };
}

/** A Pod's QoS class. */
function qualityOfService(containers: readonly Json[]): string {
  const names = ["cpu", "memory"];
  const isSet = (part: string): boolean =>
    containers.some((one) => names.some((name) => at(one, "resources", part, name) !== undefined));
  if (!isSet("requests") && !isSet("limits")) return "BestEffort";
  const isGuaranteed = containers.every((one) =>
    names.every((name) => {
      const limit = at(one, "resources", "limits", name);
      return limit !== undefined && limit === at(one, "resources", "requests", name);
    }),
  );
  return isGuaranteed ? "Guaranteed" : "Burstable";
}

/**
 * The validating kinds have the same type, but get no defaults. The field is atomic, so an apply
 * that earlier releases accepted would conflict with them.
 */
function matchDefaults(object: JsonObject, field: string): JsonObject {
  const given = at(object, "spec", field);
  if (!isObject(given)) return object;
  const match = { ...matching(), ...given };
  for (const rules of ["resourceRules", "excludeResourceRules"].filter((name) => name in given))
    match[rules] = listAt(given, rules).map((rule) => ({ scope: "*", ...objectAt(rule) }));
  return { ...object, spec: { ...objectAt(object, "spec"), [field]: match } };
}
