/** Small manifests, and a client that reads and writes them as another user of the cluster. */

import type { ControlPlane } from "@engenho/testbed";
import type { KubeObject } from "../src/objects/kube-object.ts";
import { requester } from "./request.ts";
import { groupOfTests } from "./kinds.ts";

export interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly namespace?: string };
}

const apiVersions: Readonly<Record<string, string>> = {
  APIService: "apiregistration.k8s.io/v1",
  ConfigMap: "v1",
  CronJob: "batch/v1",
  Deployment: "apps/v1",
  EndpointSlice: "discovery.k8s.io/v1",
  Job: "batch/v1",
  Namespace: "v1",
  PersistentVolume: "v1",
  PersistentVolumeClaim: "v1",
  Pod: "v1",
  PriorityClass: "scheduling.k8s.io/v1",
  ReplicaSet: "apps/v1",
  Role: "rbac.authorization.k8s.io/v1",
  RoleBinding: "rbac.authorization.k8s.io/v1",
  Secret: "v1",
  Service: "v1",
  ServiceAccount: "v1",
  StatefulSet: "apps/v1",
};

/** @param path `name`, or `namespace/name`. */
export function manifest(
  kind: string,
  path: string,
  fields: object = {},
  metadata: object = {},
): Manifest {
  const [name = "", namespace] = path.split("/").toReversed();
  return {
    apiVersion: apiVersions[kind] ?? `${groupOfTests}/v1`,
    kind,
    metadata: { name, ...(namespace !== undefined && { namespace }), ...metadata },
    ...fields,
  };
}

/** The spec of a Deployment or ReplicaSet. */
export function workload(app: string): object {
  const template = {
    metadata: { labels: { app } },
    spec: { containers: [{ name: app, image: app }] },
  };
  return { replicas: 1, selector: { matchLabels: { app } }, template };
}

export const jobSpec: object = {
  suspend: true,
  template: {
    metadata: { labels: { app: "j" } },
    spec: { restartPolicy: "Never", containers: [{ name: "j", image: "j" }] },
  },
};

/** Metadata with an owner reference whose uid comes from another cluster. */
export function ownedBy({ apiVersion, kind, metadata: { name } }: Manifest): object {
  return {
    ownerReferences: [{ apiVersion, kind, name, uid: "00000000-0000-4000-8000-000000000000" }],
  };
}

export interface OtherUser {
  create(object: Manifest): Promise<KubeObject>;
  /** Undefined if the object is gone or is being deleted. */
  get(object: Manifest): Promise<KubeObject | undefined>;
  exists(object: Manifest): Promise<boolean>;
  patch(object: Manifest, patch: object): Promise<unknown>;
  delete(object: Manifest): Promise<unknown>;
}

export function otherUser(plane: ControlPlane): OtherUser {
  const request = requester(plane);
  const pathOf = (object: Manifest): string => `${collectionOf(object)}/${object.metadata.name}`;
  const read = (object: Manifest) => request<KubeObject>("GET", pathOf(object), undefined, [404]);
  return {
    create: (object) => request("POST", collectionOf(object), object),
    async get(object) {
      const found = await read(object);
      return found.kind === "Status" || found.metadata.deletionTimestamp ? undefined : found;
    },
    exists: async (object) => (await read(object)).kind !== "Status",
    patch: (object, patch) =>
      request("PATCH", pathOf(object), patch, [], "application/merge-patch+json"),
    delete: (object) => request("DELETE", pathOf(object)),
  };
}

function collectionOf({ apiVersion, kind, metadata: { namespace } }: Manifest): string {
  const root = apiVersion === "v1" ? "/api/v1" : `/apis/${apiVersion}`;
  const plural = kind.toLowerCase() + (kind.endsWith("s") ? "es" : "s");
  return `${root}${namespace === undefined ? "" : `/namespaces/${namespace}`}/${plural}`;
}
