/**
 * The defaults of Kubernetes' built-in types: constants, and values that are derived from other
 * fields.
 */

import { isSame, type JsonObject, mapValues, omit } from "../values/json.ts";
import { at, listAt, objectAt, textAt } from "../values/read.ts";
import { shownPullPolicyOf } from "./pull-policy.ts";

/** Derives defaults from an object that already has its constant defaults. */
type Computed = (object: JsonObject) => JsonObject;

export const jobSpec = "specification of a Job";

const maxInt32 = 2 ** 31 - 1;

const fixed: Readonly<Record<string, JsonObject>> = {
  "core.v1.PodSpec": {
    restartPolicy: "Always",
    dnsPolicy: "ClusterFirst",
    schedulerName: "default-scheduler",
    securityContext: {},
    terminationGracePeriodSeconds: 30,
  },
  "core.v1.Container": {
    terminationMessagePath: "/dev/termination-log",
    terminationMessagePolicy: "File",
  },
  "core.v1.ContainerPort": { protocol: "TCP" },
  "core.v1.Probe": {
    timeoutSeconds: 1,
    periodSeconds: 10,
    successThreshold: 1,
    failureThreshold: 3,
  },
  "core.v1.HTTPGetAction": { path: "/", scheme: "HTTP" },
  "core.v1.GRPCAction": { service: "" },
  "core.v1.SecretVolumeSource": { defaultMode: 420 },
  "core.v1.ConfigMapVolumeSource": { defaultMode: 420 },
  "core.v1.DownwardAPIVolumeSource": { defaultMode: 420 },
  "core.v1.ProjectedVolumeSource": { defaultMode: 420 },
  "core.v1.ServiceAccountTokenProjection": { expirationSeconds: 3600 },
  "core.v1.HostPathVolumeSource": { type: "" },
  "scheduling.v1.PriorityClass": { preemptionPolicy: "PreemptLowerPriority" },
  "core.v1.ObjectFieldSelector": { apiVersion: "v1" },
  "core.v1.ServiceSpec": { type: "ClusterIP", sessionAffinity: "None" },
  "core.v1.ServicePort": { protocol: "TCP" },
  "core.v1.EndpointPort": { protocol: "TCP" },
  "core.v1.PersistentVolumeClaimSpec": { volumeMode: "Filesystem" },
  "core.v1.PersistentVolumeSpec": {
    persistentVolumeReclaimPolicy: "Retain",
    volumeMode: "Filesystem",
  },
  "core.v1.ReplicationControllerSpec": { replicas: 1 },
  "core.v1.Secret": { type: "Opaque" },
  "core.v1.SessionAffinityConfig": { clientIP: {} },
  "core.v1.ClientIPConfig": { timeoutSeconds: 10_800 },
  "core.v1.PersistentVolumeStatus": { phase: "Pending" },
  "core.v1.PersistentVolumeClaimStatus": { phase: "Pending" },
  "apps.v1.DeploymentSpec": {
    replicas: 1,
    revisionHistoryLimit: 10,
    progressDeadlineSeconds: 600,
  },
  "apps.v1.DeploymentStrategy": { type: "RollingUpdate" },
  "apps.v1.RollingUpdateDeployment": { maxSurge: "25%", maxUnavailable: "25%" },
  "apps.v1.RollingUpdateStatefulSetStrategy": { partition: 0, maxUnavailable: 1 },
  "apps.v1.RollingUpdateDaemonSet": { maxSurge: 0, maxUnavailable: 1 },
  "apps.v1.StatefulSetSpec": {
    replicas: 1,
    revisionHistoryLimit: 10,
    podManagementPolicy: "OrderedReady",
    persistentVolumeClaimRetentionPolicy: {},
  },
  "apps.v1.StatefulSetPersistentVolumeClaimRetentionPolicy": {
    whenDeleted: "Retain",
    whenScaled: "Retain",
  },
  "apps.v1.DaemonSetSpec": { revisionHistoryLimit: 10 },
  "apps.v1.DaemonSetUpdateStrategy": { type: "RollingUpdate" },
  "apps.v1.ReplicaSetSpec": { replicas: 1 },
  "batch.v1.PodFailurePolicyOnPodConditionsPattern": { status: "True" },
  // These apply to a Job, but not to a CronJob's template.
  [jobSpec]: {
    completionMode: "NonIndexed",
    suspend: false,
    manualSelector: false,
  },
  "batch.v1.CronJobSpec": {
    concurrencyPolicy: "Allow",
    suspend: false,
    successfulJobsHistoryLimit: 3,
    failedJobsHistoryLimit: 1,
  },
  "autoscaling.v2.HorizontalPodAutoscalerSpec": { minReplicas: 1 },
  "autoscaling.v1.HorizontalPodAutoscalerSpec": { minReplicas: 1 },
  "autoscaling.v2.HPAScalingRules": { selectPolicy: "Max" },
  "networking.v1.NetworkPolicyPort": { protocol: "TCP" },
  "storage.v1.StorageClass": { reclaimPolicy: "Delete", volumeBindingMode: "Immediate" },
  "storage.v1.CSIDriverSpec": {
    attachRequired: true,
    fsGroupPolicy: "ReadWriteOnceWithFSType",
    podInfoOnMount: false,
    preventPodSchedulingIfMissing: false,
    requiresRepublish: false,
    seLinuxMount: false,
    storageCapacity: false,
    volumeLifecycleModes: ["Persistent"],
  },
  "rbac.v1.RoleRef": { apiGroup: "rbac.authorization.k8s.io" },
  "admissionregistration.v1.ValidatingWebhook": webhook(),
  "admissionregistration.v1.MutatingWebhook": { ...webhook(), reinvocationPolicy: "Never" },
  "admissionregistration.v1.MutatingAdmissionPolicySpec": { failurePolicy: "Fail" },
  "admissionregistration.v1.ValidatingAdmissionPolicySpec": { failurePolicy: "Fail" },
  "admissionregistration.v1.MatchResources": matching(),
  "admissionregistration.v1.RuleWithOperations": { scope: "*" },
  "admissionregistration.v1.NamedRuleWithOperations": { scope: "*" },
  "admissionregistration.v1.ServiceReference": { port: 443 },
  "apiextensions.v1.ServiceReference": { port: 443 },
  "apiextensions.v1.CustomResourceDefinitionSpec": { conversion: { strategy: "None" } },
  "apiregistration.v1.ServiceReference": { port: 443 },
  "certificates.v1.PodCertificateRequestSpec": { maxExpirationSeconds: 86_400 },
  "discovery.v1.EndpointPort": { name: "", protocol: "TCP" },
  "flowcontrol.v1.FlowSchemaSpec": { matchingPrecedence: 1_000 },
  "flowcontrol.v1.ExemptPriorityLevelConfiguration": {
    nominalConcurrencyShares: 0,
    lendablePercent: 0,
  },
  "flowcontrol.v1.LimitedPriorityLevelConfiguration": {
    nominalConcurrencyShares: 30,
    lendablePercent: 0,
  },
  "flowcontrol.v1.QueuingConfiguration": { handSize: 8, queues: 64, queueLengthLimit: 50 },
  "networking.v1.IngressClassParametersReference": { scope: "Cluster" },
  "resource.v1.ExactDeviceRequest": { allocationMode: "ExactCount" },
  "resource.v1.DeviceSubRequest": { allocationMode: "ExactCount" },
  "resource.v1.DeviceToleration": { operator: "Equal" },
};

function matching(): JsonObject {
  return { matchPolicy: "Equivalent", namespaceSelector: {}, objectSelector: {} };
}

function webhook(): JsonObject {
  return { failurePolicy: "Fail", timeoutSeconds: 10, ...matching() };
}

const computed: Readonly<Record<string, Computed>> = {
  "core.v1.PodSpec": (spec) => {
    const account = textAt(spec, "serviceAccountName") ?? textAt(spec, "serviceAccount");
    return account === undefined ? {} : { serviceAccountName: account, serviceAccount: account };
  },
  "core.v1.Container": (container) => ({
    imagePullPolicy: shownPullPolicyOf(textAt(container, "image")),
  }),
  "core.v1.Volume": (volume) => (Object.keys(volume).length === 1 ? { emptyDir: {} } : {}),
  "core.v1.ServicePort": ({ port = 0 }) => ({ targetPort: port }),
  "core.v1.ServiceSpec": (spec) => {
    if (spec["type"] === "ExternalName") return {};
    const isExternal =
      spec["type"] === "NodePort" ||
      spec["type"] === "LoadBalancer" ||
      listAt(spec, "externalIPs").length > 0;
    return {
      internalTrafficPolicy: "Cluster",
      ...(spec["sessionAffinity"] === "ClientIP" ? { sessionAffinityConfig: {} } : {}),
      ...(isExternal ? { externalTrafficPolicy: "Cluster" } : {}),
      ...(spec["type"] === "LoadBalancer" ? { allocateLoadBalancerNodePorts: true } : {}),
    };
  },
  "core.v1.ReplicationControllerSpec": (spec) => {
    const labels = objectAt(spec, "template", "metadata", "labels");
    return Object.keys(labels).length === 0 ? {} : { selector: labels };
  },
  "apps.v1.DeploymentStrategy": ({ type }) =>
    type === "RollingUpdate" ? { rollingUpdate: {} } : {},
  // Unlike the other workloads, a StatefulSet that names its type gets no `rollingUpdate`.
  "apps.v1.StatefulSetUpdateStrategy": ({ type }) =>
    type === undefined ? { type: "RollingUpdate", rollingUpdate: {} } : {},
  "core.v1.LoadBalancerIngress": ({ ip }) => (ip === undefined ? {} : { ipMode: "VIP" }),
  "apps.v1.DaemonSetUpdateStrategy": ({ type }) =>
    type === "RollingUpdate" ? { rollingUpdate: {} } : {},
  [jobSpec]: ({ completions, parallelism, backoffLimitPerIndex, podFailurePolicy }) => ({
    backoffLimit: backoffLimitPerIndex === undefined ? 6 : maxInt32,
    podReplacementPolicy: podFailurePolicy === undefined ? "TerminatingOrFailed" : "Failed",
    ...(completions === undefined && parallelism === undefined ? { completions: 1 } : {}),
    ...(parallelism === undefined ? { parallelism: 1 } : {}),
  }),
  "networking.v1.NetworkPolicySpec": (spec) => ({
    policyTypes: listAt(spec, "egress").length > 0 ? ["Ingress", "Egress"] : ["Ingress"],
  }),
  "core.v1.NodeStatus": ({ capacity }) => (capacity === undefined ? {} : { allocatable: capacity }),
  "resource.v1.ExactDeviceRequest": deviceCount,
  "resource.v1.DeviceSubRequest": deviceCount,
  "rbac.v1.Subject": ({ kind }) =>
    kind === "User" || kind === "Group" ? { apiGroup: "rbac.authorization.k8s.io" } : {},
  "autoscaling.v2.HorizontalPodAutoscalerSpec": () => {
    const target = { type: "Utilization", averageUtilization: 80 };
    return { metrics: [{ type: "Resource", resource: { name: "cpu", target } }] };
  },
};

function deviceCount({ allocationMode }: JsonObject): JsonObject {
  return allocationMode === "ExactCount" ? { count: 1 } : {};
}

/**
 * A container's default limit is the maximum, and its default request that limit or the minimum.
 */
function withLimits(item: JsonObject): JsonObject {
  if (item["type"] !== "Container") return item;
  const limits = { ...objectAt(item, "max"), ...objectAt(item, "default") };
  const defaultRequest = {
    ...objectAt(item, "min"),
    ...limits,
    ...objectAt(item, "defaultRequest"),
  };
  return { ...item, default: limits, defaultRequest };
}

const scalingRules: Readonly<Record<string, JsonObject>> = {
  scaleUp: {
    policies: [
      { type: "Pods", value: 4, periodSeconds: 15 },
      { type: "Percent", value: 100, periodSeconds: 15 },
    ],
    stabilizationWindowSeconds: 0,
  },
  scaleDown: { policies: [{ type: "Percent", value: 100, periodSeconds: 15 }] },
};

/** Each direction has defaults of its own, although both have the same type. */
function withScalingRules(behavior: JsonObject): JsonObject {
  const filled = { ...behavior };
  for (const [direction, defaults] of Object.entries(scalingRules)) {
    const given = mapValues(objectAt(behavior, direction), (value) =>
      value === null || isSame(value, []) ? undefined : value,
    );
    filled[direction] = { ...defaults, ...given };
  }
  return filled;
}

/** `podIP` is the first of `podIPs`, and wins if they differ. */
function withPodAddresses(status: JsonObject): JsonObject {
  const first = at(listAt(status, "podIPs")[0], "ip");
  const podIP = status["podIP"] ?? first;
  if (podIP === undefined) return status;
  return podIP === first ? { ...status, podIP } : { ...status, podIPs: [{ ip: podIP }] };
}

/** `podCIDR` is the first of `podCIDRs`, and wins if they differ. */
function withNodeRanges(spec: JsonObject): JsonObject {
  const [first] = listAt(spec, "podCIDRs");
  const podCIDR = spec["podCIDR"] ?? first;
  if (podCIDR === undefined) return spec;
  return podCIDR === first ? { ...spec, podCIDR } : { ...spec, podCIDRs: [podCIDR] };
}

/** Defaults that reach into the fields which an object has, or replace them. */
const rewrites: Readonly<Record<string, (object: JsonObject) => JsonObject>> = {
  "autoscaling.v2.HorizontalPodAutoscalerBehavior": withScalingRules,
  "core.v1.LimitRangeItem": withLimits,
  "core.v1.NodeSpec": withNodeRanges,
  "core.v1.PodStatus": withPodAddresses,
  "core.v1.ServiceSpec": (spec) =>
    spec["sessionAffinity"] === "ClientIP" ? spec : omit(spec, "sessionAffinityConfig"),
};

/** Adds the defaults of a type. Returns the same object if the type has none. */
export function withTypeDefaults(object: JsonObject, type: string): JsonObject {
  if (type === "core.v1.EphemeralContainer") return withTypeDefaults(object, "core.v1.Container");
  const rewritten = rewrites[type]?.(object) ?? object;
  const constant = fixed[type];
  const filled = constant === undefined ? rewritten : { ...constant, ...rewritten };
  const compute = computed[type];
  return compute === undefined ? filled : { ...compute(filled), ...filled };
}
