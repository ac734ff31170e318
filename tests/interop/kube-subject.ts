/** For `conformance interop`: a store that holds most kinds of the example manifests. */

import type { Subject } from "@engenho/conformance";
import { kubeSubject } from "../../packages/backend-kube/conformance.ts";

const kinds = [
  "ConfigMap",
  "CronJob",
  "DaemonSet",
  "Deployment",
  "HorizontalPodAutoscaler",
  "Ingress",
  "ClusterRole",
  "ClusterRoleBinding",
  "NetworkPolicy",
  "PodDisruptionBudget",
  "Role",
  "PersistentVolumeClaim",
  "RoleBinding",
  "ServiceAccount",
  "StatefulSet",
  "StorageClass",
];

export const kube: Subject = {
  ...kubeSubject("kube-apiserver", { kinds }),
  // The server validates manifests, so the suite must not invent fields.
  manifest: {
    write: ({ kind, name, namespace, value }) =>
      JSON.stringify({ apiVersion: "v1", kind, metadata: { name, namespace }, data: { value } }),
    read: (_, body) => JSON.parse(new TextDecoder().decode(body)).data.value,
  },
};
