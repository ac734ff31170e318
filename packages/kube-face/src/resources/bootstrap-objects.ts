/**
 * Objects that every cluster starts with. They are shown unless the store has an object of the same
 * name.
 */

import type { JsonObject } from "../values/json.ts";
import { timestamp } from "../values/timestamp.ts";

const namespaces = ["default", "kube-node-lease", "kube-public", "kube-system"];
const priorities = {
  "system-cluster-critical": 2_000_000_000,
  "system-node-critical": 2_000_001_000,
};

/** @param kind The kind as the store's references spell it. */
export function bootstrapObjects(kind: string): readonly JsonObject[] {
  const creationTimestamp = timestamp();
  if (kind === "Namespace") {
    return namespaces.map((name) => ({
      apiVersion: "v1",
      kind,
      metadata: { name, creationTimestamp },
    }));
  }
  if (kind === "PriorityClass") {
    return Object.entries(priorities).map(([name, value]) => ({
      apiVersion: "scheduling.k8s.io/v1",
      kind,
      metadata: { name, creationTimestamp },
      value,
    }));
  }
  return kind === "Service" ? [apiService(creationTimestamp)] : [];
}

/** The Service through which Pods reach the API server. */
function apiService(creationTimestamp: string): JsonObject {
  const labels = { component: "apiserver", provider: "kubernetes" };
  return {
    apiVersion: "v1",
    kind: "Service",
    metadata: { name: "kubernetes", namespace: "default", labels, creationTimestamp },
    spec: {
      clusterIP: "10.96.0.1",
      ports: [{ name: "https", port: 443, protocol: "TCP", targetPort: 6443 }],
    },
  };
}
