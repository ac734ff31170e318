/**
 * kube-apiserver sets some fields only when it creates an object, and never repairs them. A
 * manifest that another program stored gets them here, with the values that the simulated API
 * shows.
 */

import { DecimalNumber, type ManifestValue, type ResourceRef } from "@engenho/sdk";
import { derivedClusterIp, derivedNodePort, derivedUid } from "@engenho/sdk/internal";

type Mapping = Map<string, ManifestValue>;

const completers: Readonly<Record<string, (object: Mapping, ref: ResourceRef) => void>> = {
  Job: completeJob,
  Namespace: completeNamespace,
  Pod: (pod) => setDefault(mappingAt(pod, "status"), "phase", "Pending"),
  Service: completeService,
};

/**
 * Returns undefined for a value that is not a Kubernetes object, such as a Nomad job.
 *
 * @param ref The reference under which kube-apiserver sees the object.
 */
export function completeManifest(
  manifest: ManifestValue,
  ref: ResourceRef,
): ManifestValue | undefined {
  if (!(manifest instanceof Map)) return undefined;
  const object: Mapping = new Map(manifest);
  const apiVersion = object.get("apiVersion");
  const kind = object.get("kind");
  if (typeof apiVersion !== "string" || typeof kind !== "string") return undefined;
  const group = apiVersion.includes("/") ? apiVersion.slice(0, apiVersion.indexOf("/")) : "";
  const metadata = mappingAt(object, "metadata");
  if (ref.namespace === undefined) metadata.delete("namespace");
  else metadata.set("namespace", ref.namespace);
  setDefault(metadata, "uid", derivedUid(group, kind, ref.namespace, ref.name));
  if (Object.hasOwn(completers, ref.kind)) completers[ref.kind]?.(object, ref);
  return object;
}

/** Without the finalizer, the Namespace's deletion never ends. */
function completeNamespace(namespace: Mapping): void {
  setDefault(mappingAt(namespace, "spec"), "finalizers", ["kubernetes"]);
  if (isSet(mappingAt(namespace, "metadata").get("deletionTimestamp")))
    mappingAt(namespace, "status").set("phase", "Terminating");
}

/** kube-apiserver registers a stored address, but never assigns one later. */
function completeService(service: Mapping, { namespace, name }: ResourceRef): void {
  const spec = mappingAt(service, "spec");
  const type = spec.get("type");
  if (type === "ExternalName") return;
  const addresses = spec.get("clusterIPs");
  const [listed] = Array.isArray(addresses) ? (addresses as readonly ManifestValue[]) : [];
  setDefault(spec, "clusterIP", listed ?? derivedClusterIp(`${namespace}/${name}`));
  setDefault(spec, "clusterIPs", [spec.get("clusterIP") ?? null]);
  if (type === "LoadBalancer" && spec.get("externalTrafficPolicy") === "Local") {
    const port = derivedNodePort(`${namespace}/${name}/health`);
    setDefault(spec, "healthCheckNodePort", new DecimalNumber(`${port}`));
  }
  const ports = spec.get("ports");
  if ((type !== "NodePort" && type !== "LoadBalancer") || !Array.isArray(ports)) return;
  const mayHaveNone =
    type === "LoadBalancer" && spec.get("allocateLoadBalancerNodePorts") === false;
  const withNodePort = (port: ManifestValue): ManifestValue => {
    const number: unknown = port instanceof Map ? port.get("port") : undefined;
    if (!(port instanceof Map) || !(number instanceof DecimalNumber)) return port;
    const stored: unknown = port.get("nodePort");
    if (stored instanceof DecimalNumber && (stored.text !== "0" || mayHaveNone)) return port;
    const nodePort = derivedNodePort(`${namespace}/${name}/${number.text}`);
    return new Map(port).set("nodePort", new DecimalNumber(`${nodePort}`));
  };
  spec.set("ports", ports.map(withNodePort));
}

/** Without a selector, the Job controller would not recognize the Job's Pods. */
function completeJob(job: Mapping, { name }: ResourceRef): void {
  const spec = mappingAt(job, "spec");
  if (spec.get("manualSelector") === true) return;
  const uid = mappingAt(job, "metadata").get("uid") ?? null;
  const selector = new Map([["batch.kubernetes.io/controller-uid", uid]]);
  setDefault(spec, "selector", new Map([["matchLabels", selector]]));
  const labels = mappingAt(mappingAt(mappingAt(spec, "template"), "metadata"), "labels");
  for (const prefix of ["batch.kubernetes.io/", ""]) {
    setDefault(labels, `${prefix}controller-uid`, uid);
    setDefault(labels, `${prefix}job-name`, name);
  }
}

/** Replaces a field with a copy that may be modified, and returns that. */
function mappingAt(parent: Mapping, name: string): Mapping {
  const value = parent.get(name);
  const copy: Mapping = value instanceof Map ? new Map(value) : new Map();
  parent.set(name, copy);
  return copy;
}

function setDefault(mapping: Mapping, name: string, value: ManifestValue): void {
  if (!isSet(mapping.get(name))) mapping.set(name, value);
}

function isSet(value: ManifestValue | undefined): boolean {
  return value !== undefined && value !== null && value !== "";
}
