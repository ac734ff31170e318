/** The kinds that a server has, and how their objects are addressed. */

import type { ApiResource, KindDomain } from "@engenho/sdk";

export interface ServedKind {
  /** The kind as references name it: `Widget.example.com` outside Kubernetes' own groups. */
  readonly kind: string;
  /** The kind as manifests name it: `Widget`. */
  readonly objectKind: string;
  /** Empty for the core group. */
  readonly group: string;
  /** The name in URLs: `widgets`. */
  readonly plural: string;
  readonly singular: string;
  readonly shortNames: readonly string[];
  readonly categories: readonly string[];
  /** The served versions, preferred one first. */
  readonly versions: readonly string[];
  readonly verbs: readonly string[];
  readonly isNamespaced: boolean;
}

export const definitionKind = "CustomResourceDefinition";

/** Valid names for most kinds. The server applies each kind's stricter rules. */
const subdomain = "[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?";

/** Groups in which any URL path segment is a valid name: `system:node`. */
const groupsWithPathNames = new Set(["certificates.k8s.io", "rbac.authorization.k8s.io"]);

/** The server's limit for a ConfigMap's data. */
const maxConfigMapBytes = 1024 * 1024;

/**
 * Whether a definition or an aggregated server could provide this group. Such a group must contain
 * a dot.
 */
export function mayBeCustom(group: string): boolean {
  return group.includes(".");
}

/** The kind as references name it. This is the rule by which the SDK reads manifests. */
export function referenceKindOf(group: string, objectKind: string): string {
  const isForeign = group.includes(".") && !group.endsWith(".k8s.io");
  return isForeign ? `${objectKind}.${group}` : objectKind;
}

export function splitApiVersion(apiVersion: string): { group: string; version: string } {
  const slash = apiVersion.lastIndexOf("/");
  return { group: apiVersion.slice(0, Math.max(slash, 0)), version: apiVersion.slice(slash + 1) };
}

/** The capabilities that the backend declares for a kind. */
export function domainOf(served: ServedKind, defaultNamespace: string): KindDomain {
  const { kind, group, isNamespaced } = served;
  const isAddress = kind === "IPAddress";
  return {
    kind,
    ...(isNamespaced ? { scope: "namespaced", defaultNamespace } : { scope: "cluster" }),
    names: groupsWithPathNames.has(group) || isAddress ? "[^/%]+" : subdomain,
    ...(kind === "ConfigMap" && { maxBodyBytes: maxConfigMapBytes }),
    managed: "objects",
  };
}

export function apiResourceOf(served: ServedKind): ApiResource {
  return {
    group: served.group,
    versions: [...served.versions],
    kind: served.objectKind,
    referenceKind: served.kind,
    plural: served.plural,
    singular: served.singular,
    shortNames: [...served.shortNames],
    categories: [...served.categories],
    namespaced: served.isNamespaced,
  };
}

/** The URL path of a kind's objects in one namespace, or in all. */
export function collectionPath(
  { group, plural, versions }: Pick<ServedKind, "group" | "plural" | "versions">,
  namespace: string | undefined,
  version: string = versions[0] ?? "v1",
): string {
  const root = group === "" ? `/api/${version}` : `/apis/${group}/${version}`;
  const place = namespace === undefined ? "" : `/namespaces/${encodeURIComponent(namespace)}`;
  return `${root}${place}/${plural}`;
}
