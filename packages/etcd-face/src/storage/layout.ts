/**
 * Maps etcd keys to references and back. Only the key decides, never the value, so a mix also
 * routes protobuf and ciphertext.
 */

import { createHash } from "node:crypto";
import { BackendError, checkReference, type ResourceRef } from "@engenho/sdk";
import { etcdRecordKinds, isEtcdRecordKind, namespacedKinds } from "@engenho/sdk/internal";

/** Where the objects of a kind are below the prefix. */
interface Folder {
  /** The kind as references spell it. */
  readonly kind: string;
  /** One or two segments. */
  readonly path: string;
  readonly isNamespaced: boolean;
}

export const definitionKind = "CustomResourceDefinition";
const definitionsPath = "apiextensions.k8s.io/customresourcedefinitions";

const clusterKinds = [
  "APIService",
  "CertificateSigningRequest",
  "ClusterRole",
  "ClusterRoleBinding",
  "ClusterTrustBundle",
  "CSIDriver",
  "CSINode",
  definitionKind,
  "DeviceClass",
  "DeviceTaintRule",
  "FlowSchema",
  "IngressClass",
  "IPAddress",
  "MutatingAdmissionPolicy",
  "MutatingAdmissionPolicyBinding",
  "MutatingWebhookConfiguration",
  "Namespace",
  "Node",
  "PersistentVolume",
  "PriorityClass",
  "PriorityLevelConfiguration",
  "ResourcePoolStatusRequest",
  "ResourceSlice",
  "RuntimeClass",
  "ServiceCIDR",
  "StorageClass",
  "StorageVersion",
  "StorageVersionMigration",
  "ValidatingAdmissionPolicy",
  "ValidatingAdmissionPolicyBinding",
  "ValidatingWebhookConfiguration",
  "VolumeAttachment",
  "VolumeAttributesClass",
];

/** With those of Kubernetes 1.36 and 1.37. */
const kindsInNamespaces = new Set([
  ...namespacedKinds,
  "CompositePodGroup",
  "Eviction",
  "EvictionRequest",
  "PodGroup",
]);

/** The folders that are not the kind's plural. */
const irregularPaths: Readonly<Record<string, string>> = {
  APIService: "apiregistration.k8s.io/apiservices",
  CustomResourceDefinition: definitionsPath,
  Endpoints: "services/endpoints",
  Ingress: "ingress",
  Node: "minions",
  ReplicationController: "controllers",
  Service: "services/specs",
};

/** The folders in which kube-apiserver keeps records that are not API objects. */
const housekeepingPaths = new Set(["health", "masterleases", "peerserverleases", "ranges"]);

/** The key in which kube-apiservers agree on who compacts. It has no prefix. */
export const compactionKey = "compact_rev_key";

/** Where k3s keeps its encrypted certificates, outside the prefix. */
const bootstrapFolder = "/bootstrap/";

const builtInFolders = [...kindsInNamespaces, ...clusterKinds].map((kind): Folder => {
  const plural = `${kind.toLowerCase().replace(/y$/, "ie").replace(/ss$/, "sse")}s`;
  return { kind, path: irregularPaths[kind] ?? plural, isNamespaced: kindsInNamespaces.has(kind) };
});

/** The folders of the built-in kinds and of the stored definitions. */
export class Layout {
  /** Ends in a slash. */
  readonly #prefix: string;
  readonly #definitionsPrefix: string;
  readonly #byPath = new Map(builtInFolders.map((folder) => [folder.path, folder]));
  readonly #byKind = new Map(builtInFolders.map((folder) => [folder.kind, folder]));
  readonly #byDefinitionKey = new Map<string, Folder>();

  /**
   * @param prefix kube-apiserver's `--etcd-prefix`, which starts with a slash and does not end in
   *   one.
   */
  constructor(prefix: string) {
    this.#prefix = toKey(`${prefix}/`);
    this.#definitionsPrefix = `${this.#prefix}${definitionsPath}/`;
  }

  /** Learns from a key's new value, which is empty for a deletion. Only definitions matter. */
  track(key: string, value: Uint8Array): void {
    if (!key.startsWith(this.#definitionsPrefix)) return;
    const before = this.#byDefinitionKey.get(key);
    if (before !== undefined) {
      this.#byDefinitionKey.delete(key);
      this.#byPath.delete(before.path);
      this.#byKind.delete(before.kind);
    }
    const folder = folderOfDefinition(value);
    if (folder === undefined || isEtcdRecordKind(folder.kind)) return;
    if (this.#byKind.has(folder.kind) || this.#byPath.has(folder.path)) return;
    this.#byDefinitionKey.set(key, folder);
    this.#byPath.set(folder.path, folder);
    this.#byKind.set(folder.kind, folder);
  }

  /** The reference of the object that a key names, if it names one. */
  objectRef(key: string): ResourceRef | undefined {
    const segments = this.#segmentsOf(key);
    const folder = this.#folderOf(segments);
    if (folder === undefined) return undefined;
    const [first, second, third] = segments.slice(folder.path.includes("/") ? 2 : 1);
    // The scope must match. Otherwise a store would add its default namespace.
    if (first === undefined || third !== undefined) return undefined;
    if (folder.isNamespaced !== (second !== undefined)) return undefined;
    const { kind } = folder;
    try {
      return checkReference(
        second === undefined ? { kind, name: first } : { kind, name: second, namespace: first },
      );
    } catch (error) {
      if (BackendError.is(error, "invalid_reference")) return undefined;
      throw error;
    }
  }

  /** The key under which kube-apiserver looks for an object. Undefined if its kind is unknown. */
  keyOf({ kind, name, namespace = "default" }: ResourceRef): string | undefined {
    const folder = this.#byKind.get(kind);
    if (folder === undefined) return undefined;
    const path = folder.isNamespaced ? `${namespace}/${name}` : name;
    return `${this.#prefix}${toKey(`${folder.path}/${path}`)}`;
  }

  /** Explains why a key that should name an object has no kind. Undefined if nothing is wrong. */
  problemOf(key: string): string | undefined {
    if (key === compactionKey || key.startsWith(bootstrapFolder)) return undefined;
    if (!key.startsWith(this.#prefix))
      return `keys outside ${fromKey(this.#prefix)} have no kind: give the face and kube-apiserver the same --etcd-prefix`;
    const segments = this.#segmentsOf(key);
    const [first = "", second = ""] = segments;
    if (housekeepingPaths.has(first) || this.#folderOf(segments) !== undefined) return undefined;
    return first.includes(".")
      ? `${second}.${first} has no usable definition: restart the face once that is stored, and do not encrypt customresourcedefinitions`
      : `${first} is not a built-in resource that this version knows`;
  }

  #segmentsOf(key: string): readonly string[] {
    return key.startsWith(this.#prefix) ? fromKey(key.slice(this.#prefix.length)).split("/") : [];
  }

  #folderOf([first = "", second = ""]: readonly string[]): Folder | undefined {
    return this.#byPath.get(first) ?? this.#byPath.get(`${first}/${second}`);
  }
}

/** The reference of a key that names no object, or whose object's reference is taken. */
export function recordRef(key: string): ResourceRef {
  const readable = key.slice(0, 80).replaceAll(/\W+/g, "-").replace(/^-/, "");
  const hash = createHash("sha256").update(key, "latin1").digest("hex").slice(0, 24);
  return { kind: etcdRecordKinds.key, name: `${readable}-${hash}` };
}

const nonAscii = /[^\0-\x7f]/;

function toKey(text: string): string {
  return nonAscii.test(text) ? Buffer.from(text).toString("latin1") : text;
}

function fromKey(key: string): string {
  return nonAscii.test(key) ? Buffer.from(key, "latin1").toString() : key;
}

interface Definition {
  readonly spec?: {
    readonly group?: unknown;
    readonly scope?: unknown;
    readonly names?: { readonly kind?: unknown; readonly plural?: unknown };
  };
  readonly status?: { readonly conditions?: unknown };
}

/** Whether the definition is stored but not served, because another one has its names. */
function hasLostItsNames({ status }: Definition): boolean {
  if (!Array.isArray(status?.conditions)) return false;
  const conditions = status.conditions as readonly ({ type?: unknown; status?: unknown } | null)[];
  const statusOf = (type: string): unknown => conditions.find((one) => one?.type === type)?.status;
  return statusOf("NamesAccepted") === "False" && statusOf("Established") !== "True";
}

/** Undefined for a value that is encrypted, or that is not a complete and served definition. */
function folderOfDefinition(value: Uint8Array): Folder | undefined {
  let definition: Definition | null;
  try {
    definition = JSON.parse(new TextDecoder().decode(value)) as Definition | null;
  } catch {
    return undefined;
  }
  if (definition === null || hasLostItsNames(definition)) return undefined;
  const { group, scope, names } = definition.spec ?? {};
  const { kind, plural } = names ?? {};
  if (typeof group !== "string" || typeof kind !== "string" || typeof plural !== "string")
    return undefined;
  return {
    kind: group.endsWith(".k8s.io") ? kind : `${kind}.${group}`,
    path: `${group}/${plural}`,
    isNamespaced: scope !== "Cluster",
  };
}
