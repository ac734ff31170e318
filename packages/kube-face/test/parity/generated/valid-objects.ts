/**
 * The least that a cluster accepts of each kind, and of the types whose required fields the type
 * data cannot tell. These samples are model-written. They set nothing that has a default.
 */

import type { Kind } from "../../../src/kinds/kind.ts";
import { type Field, jsonFieldsOf } from "../../../src/schema/schema.ts";
import type { Json, JsonObject } from "../../../src/values/json.ts";
import { certificate, signingRequest } from "../../certificate.ts";
import { definition } from "../../support.ts";
import { holding } from "./places.ts";

const pem = signingRequest();
const signerName = "example.com/a";
const labels = { app: "a" };
const selector = { matchLabels: labels };
const container = { name: "a", image: "a:1" };
const podSpec = { containers: [container] };
const template = { metadata: { labels }, spec: podSpec };
const workload = { spec: { selector, template } };
const jobSpec = { template: { spec: { ...podSpec, restartPolicy: "Never" } } };
const claimSpec = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } };
const binding = { roleRef: { kind: "ClusterRole", name: "a" } };
const rule = { apiGroups: ["a"], apiVersions: ["v1"], resources: ["a"], operations: ["CREATE"] };
const matchConstraints = { resourceRules: [rule] };
const service = { namespace: "a", name: "a" };
const webhook = {
  name: "a.example.com",
  clientConfig: { service },
  sideEffects: "None",
  admissionReviewVersions: ["v1"],
};
const request = { name: "a", exactly: { deviceClassName: "a" } };
const time = "2026-01-01T00:00:00.000000Z";
const target = { type: "AverageValue", averageValue: "1" };
const exec = { exec: { command: ["a"] } };
const requirement = { key: "a", operator: "Exists" };
const iscsi = { targetPortal: "127.0.0.1:3260", iqn: "iqn.2001-04.com.example:a" };
const scaleIo = { gateway: "a", system: "a", volumeName: "a", secretRef: service };

const kinds: Readonly<Record<string, JsonObject>> = {
  APIService: {
    metadata: { name: "v1.a.example.com" },
    spec: { group: "a.example.com", version: "v1", groupPriorityMinimum: 1, versionPriority: 1 },
  },
  CertificateSigningRequest: {
    spec: { request: btoa(pem), signerName, usages: ["client auth"] },
  },
  ClusterRoleBinding: binding,
  ClusterTrustBundle: { spec: { trustBundle: certificate().cert } },
  ControllerRevision: { data: {} },
  CronJob: { spec: { schedule: "@daily", jobTemplate: { spec: jobSpec } } },
  CSIStorageCapacity: { storageClassName: "a" },
  CustomResourceDefinition: definition("Generated") as JsonObject,
  DaemonSet: workload,
  Deployment: workload,
  DeviceTaintRule: { spec: { taint: { key: "a", effect: "NoSchedule" } } },
  EndpointSlice: { addressType: "IPv4" },
  Event: { involvedObject: { namespace: "default" } },
  "events.k8s.io/Event": {
    eventTime: time,
    reportingController: "example.com/a",
    reportingInstance: "a",
    action: "a",
    reason: "a",
    type: "Normal",
  },
  FlowSchema: { spec: { priorityLevelConfiguration: { name: "a" } } },
  HorizontalPodAutoscaler: {
    spec: { maxReplicas: 9, scaleTargetRef: { apiVersion: "apps/v1", kind: "A", name: "a" } },
  },
  Ingress: { spec: { defaultBackend: { service: { name: "a", port: { number: 80 } } } } },
  IngressClass: { spec: { controller: "example.com/a" } },
  IPAddress: { metadata: { name: "192.0.2.1" }, spec: { parentRef: { resource: "a", name: "a" } } },
  Job: { spec: jobSpec },
  MutatingAdmissionPolicy: {
    spec: {
      matchConstraints,
      reinvocationPolicy: "Never",
      mutations: [
        {
          patchType: "JSONPatch",
          jsonPatch: { expression: '[JSONPatch{op: "remove", path: "/a"}]' },
        },
      ],
    },
  },
  MutatingAdmissionPolicyBinding: { spec: { policyName: "a" } },
  PersistentVolume: { spec: { accessModes: ["ReadWriteOnce"], capacity: { storage: "1Gi" } } },
  PersistentVolumeClaim: { spec: claimSpec },
  Pod: { spec: podSpec },
  PodCertificateRequest: {
    spec: {
      signerName,
      podName: "a",
      podUID: "a",
      serviceAccountName: "a",
      serviceAccountUID: "a",
      nodeName: "a",
      nodeUID: "a",
      stubPKCS10Request: pem.replaceAll(/-----.*-----|\n/g, ""),
    },
  },
  PodTemplate: { template },
  PriorityLevelConfiguration: {
    spec: { type: "Limited", limited: { limitResponse: { type: "Queue", queuing: {} } } },
  },
  ReplicaSet: workload,
  ReplicationController: { spec: { template } },
  ResourceClaim: { spec: { devices: { requests: [request] } } },
  ResourceSlice: {
    spec: { driver: "a.example.com", nodeName: "a", pool: { name: "a", resourceSliceCount: 1 } },
  },
  RoleBinding: binding,
  RuntimeClass: { handler: "a" },
  Service: { spec: { ports: [{ port: 80 }] } },
  ServiceCIDR: { spec: { cidrs: ["192.0.2.0/24"] } },
  StatefulSet: workload,
  StorageClass: { provisioner: "example.com/a" },
  ValidatingAdmissionPolicy: { spec: { matchConstraints, validations: [{ expression: "true" }] } },
  ValidatingAdmissionPolicyBinding: { spec: { policyName: "a", validationActions: ["Deny"] } },
  VolumeAttachment: {
    spec: { attacher: "a", nodeName: "a", source: { persistentVolumeName: "a" } },
  },
  VolumeAttributesClass: { driverName: "a", parameters: { a: "a" } },
};

export function validObjectOf({ group, kind }: Kind): JsonObject {
  return { metadata: { name: "generated" }, ...(kinds[`${group}/${kind}`] ?? kinds[kind]) };
}

/** By the last part of the type's name. */
const structs: Readonly<Record<string, JsonObject>> = {
  AzureDiskVolumeSource: { diskName: "a", diskURI: "https://a.blob.core.windows.net/a/a.vhd" },
  Container: { name: "b", image: "b:1" },
  ContainerResourceMetricSource: { name: "cpu", container: "a", target },
  DeviceRequest: request,
  DownwardAPIVolumeFile: { path: "a", fieldRef: { fieldPath: "metadata.name" } },
  Endpoint: { addresses: ["192.0.2.1"] },
  EndpointAddress: { ip: "192.0.2.1" },
  EndpointSubset: { addresses: [{ ip: "192.0.2.1" }] },
  ConfigMapEnvSource: { name: "a" },
  ConfigMapKeySelector: { name: "a", key: "a" },
  DeviceSubRequest: { name: "a", deviceClassName: "a" },
  KeyToPath: { key: "a", path: "a" },
  SecretEnvSource: { name: "a" },
  SecretKeySelector: { name: "a", key: "a" },
  SecretReference: service,
  ServiceAccountTokenProjection: { path: "a" },
  ExecAction: exec.exec,
  HTTPIngressPath: {
    path: "/",
    pathType: "Prefix",
    backend: { service: { name: "a", port: { number: 80 } } },
  },
  IngressClassParametersReference: { kind: "A", name: "a" },
  ISCSIPersistentVolumeSource: iscsi,
  ISCSIVolumeSource: iscsi,
  JSONSchemaProps: { type: "string" },
  LabelSelectorRequirement: requirement,
  LimitRangeItem: { type: "Container" },
  MetricTarget: target,
  MutatingWebhook: webhook,
  NamedRuleWithOperations: rule,
  NodeSelectorRequirement: requirement,
  ObjectFieldSelector: { fieldPath: "metadata.name" },
  PersistentVolumeClaim: { metadata: { name: "a" }, spec: claimSpec },
  PersistentVolumeClaimSpec: claimSpec,
  PodFailurePolicyRule: { action: "Ignore", onPodConditions: [{ type: "DisruptionTarget" }] },
  PolicyRule: { apiGroups: ["a"], resources: ["a"], verbs: ["get"] },
  ResourceFieldSelector: { containerName: "a", resource: "limits.cpu" },
  RuleWithOperations: rule,
  ScaleIOPersistentVolumeSource: scaleIo,
  ScaleIOVolumeSource: { ...scaleIo, secretRef: { name: "a" } },
  Subject: { kind: "User", name: "a" },
  Toleration: { operator: "Exists" },
  ValidatingWebhook: webhook,
};

const scalars: Readonly<Record<string, Json>> = {
  string: "a",
  bool: true,
  int32: 1,
  int64: 1,
  double: 1.5,
  intOrString: 1,
  quantity: "1",
  bytes: "YQ==",
  time,
  microTime: time,
};

/** A value of the field's type that a cluster is likely to accept. */
export function likelyItemOf({ type, name }: Field): Json {
  if (type === "string" && /^(?:host)?ip$/i.test(name)) return "192.0.2.1";
  if (type === "string" && /^(?:mount)?path$/i.test(name)) return "/a";
  return scalars[type] ?? leastStructOf(type);
}

/** A struct with only the fields that it needs. */
export function leastStructOf(type: string): JsonObject {
  const sample = structs[type.split(".").at(-1) ?? ""];
  if (sample !== undefined) return sample;
  const required = [...(jsonFieldsOf(type)?.values() ?? [])].filter(
    ({ isOptional, isPointer }) => !isOptional && !isPointer,
  );
  return Object.fromEntries(
    required.map((field) => [field.name, holding(field, likelyItemOf(field))]),
  );
}

const fileKeyRef = { volumeName: "a", path: "a", key: "a" };

function limited(name: string, restartPolicy?: string): JsonObject {
  const resources = { limits: { cpu: "100m", memory: "512Mi" } };
  return { ...container, name, restartPolicy, resources };
}

/** Fields whose values other defaults depend on, by the last part of their type's name. */
export const tellingValues: Readonly<Record<string, readonly Json[]>> = {
  "Container.image": ["a", "a:latest", "localhost:5000/a", "A", "${IMAGE}"].flatMap((image) => [
    image,
    `${image}@sha256:${"0".repeat(64)}`,
  ]),
  "ImageVolumeSource.reference": ["a", "a:1"],
  "LimitRangeItem.max": [{ cpu: "2" }],
  "NodeSpec.podCIDR": ["192.0.2.0/24"],
  "NodeSpec.podCIDRs": [["192.0.2.0/24"]],
  "PersistentVolumeClaimSpec.dataSource": [{ kind: "PersistentVolumeClaim", name: "a" }],
  "PersistentVolumeClaimSpec.dataSourceRef": [{ kind: "PersistentVolumeClaim", name: "a" }],
  "Pod.spec": [
    { hostNetwork: true, containers: [{ ...container, ports: [{ containerPort: 80 }] }] },
    { ...podSpec, serviceAccountName: "a", serviceAccount: "b" },
    {
      resources: { requests: { cpu: "1" } },
      initContainers: [limited("b", "Always"), limited("c")],
      containers: [limited("d"), limited("e")],
    },
    {
      volumes: [{ name: "a" }],
      containers: [{ ...container, env: [{ name: "A", valueFrom: { fileKeyRef } }] }],
    },
  ],
  "PodSpec.resources": [{ limits: { cpu: "1", memory: "1Gi" } }],
  "DeviceClaim.requests": [[{ name: "a", firstAvailable: [{ name: "a", deviceClassName: "a" }] }]],
  "APIServiceSpec.service": [service],
  "CustomResourceDefinitionSpec.conversion": [
    {
      strategy: "Webhook",
      webhook: { clientConfig: { service }, conversionReviewVersions: ["v1"] },
    },
  ],
  "PodSpec.terminationGracePeriodSeconds": [-1],
  "ServiceSpec.sessionAffinity": ["ClientIP"],
  "ServiceSpec.type": ["NodePort", "LoadBalancer"],
};
