/**
 * The defaults of Kubernetes' built-in types: constants, and values that are derived from other
 * fields.
 */

import { jsonFieldsOf } from "../schema/schema.ts";
import { type JsonObject, omit } from "../values/json.ts";
import { listAt, objectAt, textAt } from "../values/read.ts";

/** Derives defaults from an object that already has its constant defaults. */
type Computed = (object: JsonObject) => JsonObject;

export const jobSpec = "specification of a Job";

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
    resources: {},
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
  "core.v1.ResourceFieldSelector": { divisor: "0" },
  "scheduling.v1.PriorityClass": { value: 0, preemptionPolicy: "PreemptLowerPriority" },
  "networking.v1.NetworkPolicySpec": { podSelector: {} },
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
  "core.v1.NamespaceSpec": { finalizers: ["kubernetes"] },
  "apps.v1.DeploymentSpec": {
    replicas: 1,
    revisionHistoryLimit: 10,
    progressDeadlineSeconds: 600,
    strategy: {},
  },
  "apps.v1.DeploymentStrategy": { type: "RollingUpdate" },
  "apps.v1.RollingUpdateDeployment": { maxSurge: "25%", maxUnavailable: "25%" },
  "apps.v1.RollingUpdateStatefulSetStrategy": { partition: 0, maxUnavailable: 1 },
  "apps.v1.RollingUpdateDaemonSet": { maxSurge: 0, maxUnavailable: 1 },
  "apps.v1.StatefulSetSpec": {
    replicas: 1,
    revisionHistoryLimit: 10,
    podManagementPolicy: "OrderedReady",
    serviceName: "",
    updateStrategy: {},
    persistentVolumeClaimRetentionPolicy: {},
  },
  "apps.v1.StatefulSetPersistentVolumeClaimRetentionPolicy": {
    whenDeleted: "Retain",
    whenScaled: "Retain",
  },
  "apps.v1.DaemonSetSpec": { revisionHistoryLimit: 10, updateStrategy: {} },
  "apps.v1.DaemonSetUpdateStrategy": { type: "RollingUpdate" },
  "apps.v1.ReplicaSetSpec": { replicas: 1 },
  // Go serializes these fields even if they are empty, and generated clients require them.
  "meta.Condition": { message: "", reason: "", status: "" },
  "apps.v1.StatefulSetStatus": { availableReplicas: 0, replicas: 0 },
  "apps.v1.ReplicaSetStatus": { replicas: 0 },
  "apps.v1.DaemonSetStatus": {
    currentNumberScheduled: 0,
    desiredNumberScheduled: 0,
    numberMisscheduled: 0,
    numberReady: 0,
  },
  "core.v1.ReplicationControllerStatus": { replicas: 0 },
  "policy.v1.PodDisruptionBudgetStatus": {
    currentHealthy: 0,
    desiredHealthy: 0,
    disruptionsAllowed: 0,
    expectedPods: 0,
  },
  "core.v1.PodTemplateSpec": { metadata: {} },
  "batch.v1.JobTemplateSpec": { metadata: {} },
  // These apply to a Job, but not to a CronJob's template.
  [jobSpec]: {
    backoffLimit: 6,
    completionMode: "NonIndexed",
    suspend: false,
    podReplacementPolicy: "TerminatingOrFailed",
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
  "autoscaling.v2.HorizontalPodAutoscalerBehavior": {
    scaleUp: {
      policies: [
        { type: "Pods", value: 4, periodSeconds: 15 },
        { type: "Percent", value: 100, periodSeconds: 15 },
      ],
      stabilizationWindowSeconds: 0,
    },
    scaleDown: { policies: [{ type: "Percent", value: 100, periodSeconds: 15 }] },
  },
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
  "admissionregistration.v1.RuleWithOperations": { scope: "*" },
  "admissionregistration.v1.ServiceReference": { port: 443 },
};

export function matching(): JsonObject {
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
  "core.v1.Container": ({ image }) => ({
    imagePullPolicy: typeof image === "string" && isLatest(image) ? "Always" : "IfNotPresent",
  }),
  "core.v1.Volume": (volume) => (Object.keys(volume).length === 1 ? { emptyDir: {} } : {}),
  "core.v1.ServicePort": ({ port }) => ({ targetPort: port }),
  "core.v1.ServiceSpec": (spec) => {
    if (spec["type"] === "ExternalName") return {};
    const isExternal =
      spec["type"] === "NodePort" ||
      spec["type"] === "LoadBalancer" ||
      listAt(spec, "externalIPs").length > 0;
    return {
      internalTrafficPolicy: "Cluster",
      ...(spec["sessionAffinity"] === "ClientIP"
        ? { sessionAffinityConfig: { clientIP: { timeoutSeconds: 10_800 } } }
        : {}),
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
  [jobSpec]: ({ completions, parallelism }) => ({
    ...(completions === undefined && parallelism === undefined ? { completions: 1 } : {}),
    ...(parallelism === undefined ? { parallelism: 1 } : {}),
  }),
  "networking.v1.NetworkPolicySpec": (spec) => ({
    policyTypes: listAt(spec, "egress").length > 0 ? ["Ingress", "Egress"] : ["Ingress"],
  }),
  "rbac.v1.Subject": ({ kind }) =>
    kind === "User" || kind === "Group" ? { apiGroup: "rbac.authorization.k8s.io" } : {},
  "autoscaling.v2.HorizontalPodAutoscalerSpec": () => {
    const target = { type: "Utilization", averageUtilization: 80 };
    return { metrics: [{ type: "Resource", resource: { name: "cpu", target } }] };
  },
};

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

/** Whether the image has the tag `latest`, explicitly or by default. */
function isLatest(image: string): boolean {
  if (image.includes("@")) return false;
  const tag = image.slice(image.lastIndexOf("/") + 1).split(":")[1];
  return tag === undefined || tag === "latest";
}

/**
 * Go serializes a condition's `status` even if it is empty, as it is after its manager has released
 * it.
 */
function isStatusCondition(type: string): boolean {
  return type.endsWith("Condition") && jsonFieldsOf(type)?.has("status") === true;
}

/** Adds the defaults of a type. Returns the same object if the type has none. */
export function withTypeDefaults(object: JsonObject, type: string): JsonObject {
  if (type === "core.v1.LimitRangeItem") return withLimits(object);
  if (type === "core.v1.EphemeralContainer") return withTypeDefaults(object, "core.v1.Container");
  if (
    type === "core.v1.ServiceSpec" &&
    object["sessionAffinity"] !== "ClientIP" &&
    "sessionAffinityConfig" in object
  ) {
    return withTypeDefaults(omit(object, "sessionAffinityConfig"), type);
  }
  const constant = fixed[type] ?? (isStatusCondition(type) ? { status: "" } : undefined);
  const compute = computed[type];
  if (constant === undefined && compute === undefined) return object;
  const filled = { ...constant, ...object };
  return compute === undefined ? filled : { ...compute(filled), ...filled };
}
