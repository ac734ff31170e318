/** Which kinds a server has, and how each is addressed. */

import type { KindDomain } from "@engenho/sdk";
import type { ApiAnswer, ApiClient } from "./api-client.ts";
import { dataOf } from "./api-error.ts";

/** A kind that objects can be stored of. */
export interface ServedKind {
  /** As references have it: `Widget.example.com` outside Kubernetes' own groups. */
  readonly kind: string;
  /** `Widget` */
  readonly objectKind: string;
  /** Empty for the core group. */
  readonly group: string;
  /** In paths: `widgets`. */
  readonly plural: string;
  /** That are served, the preferred one first. */
  readonly versions: readonly string[];
  readonly isNamespaced: boolean;
  readonly singular?: string;
  readonly shortNames?: readonly string[];
  readonly categories?: readonly string[];
}

/** `APIGroupDiscoveryList` of `apidiscovery.k8s.io/v2`. */
interface Discovery {
  readonly items: readonly {
    readonly metadata?: { readonly name?: string };
    readonly versions: readonly {
      readonly version: string;
      readonly resources?: readonly {
        readonly resource: string;
        readonly responseKind?: { readonly kind: string };
        readonly scope: "Namespaced" | "Cluster";
        readonly verbs: readonly string[];
        readonly singularResource?: string;
        readonly shortNames?: readonly string[];
        readonly categories?: readonly string[];
      }[];
    }[];
  }[];
}

const accept = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";

const neededVerbs = ["create", "delete", "get", "list", "patch", "watch"];

export const definitionKind = "CustomResourceDefinition";

/** What controllers and kubelets write: no manifest declares it, and a restore would delete it. */
export const madeByControllers: RegExp =
  /^(CertificateSigningRequest|ControllerRevision|CSINode|CSIStorageCapacity|Endpoints|EndpointSlice|Event|IPAddress|Lease|LeaseCandidate|Node|PodCertificateRequest|PodTemplate|ReplicaSet|ResourceSlice|StorageVersion|VolumeAttachment)$/;

/** Names of most kinds; the server looks at each once more. */
const subdomain = "[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?";

/** Groups in which a name is any segment of a path: `system:node`. */
const groupsOfPathNames = new Set(["certificates.k8s.io", "rbac.authorization.k8s.io"]);

/** Whether a definition could add this group: it must have a dot. */
export const mayBeCustom = (group: string): boolean => group.includes(".");

/** A function that asks for the kinds that the server has now. While they stay the same, the answer has no body. */
export function discovery(client: ApiClient): (signal?: AbortSignal) => Promise<ServedKind[]> {
  let core: readonly ServedKind[] | undefined;
  let last = { etag: "", kinds: [] as ServedKind[] };
  return async (signal) => {
    core ??= storedKinds(await client.ask({ path: "/api", headers: { accept }, signal }));
    const headers = { accept, "if-none-match": last.etag };
    const answer = await client.ask({ path: "/apis", headers, signal });
    if (answer.status === 304) return last.kinds;
    // Event is in two groups, and is one object there.
    const byName = Map.groupBy([...core, ...storedKinds(answer)], ({ kind }) => kind);
    const kinds = [...byName.values()].flatMap((same) => same.slice(0, 1));
    last = { etag: answer.headers.etag ?? "", kinds };
    return kinds;
  };
}

/** What a backend claims of a kind. */
export function domainOf(served: ServedKind, defaultNamespace: string): KindDomain {
  const { kind, group, isNamespaced } = served;
  const names = groupsOfPathNames.has(group) ? "[^/%]+" : subdomain;
  return isNamespaced
    ? { kind, scope: "namespaced", defaultNamespace, names, managed: "objects" }
    : { kind, scope: "cluster", names, managed: "objects" };
}

/** The path of a kind's objects, in one version: those of one namespace, or of all. */
export function collectionPath(
  { group, plural, versions: [preferred = "v1"] }: ServedKind,
  namespace: string | undefined,
  version: string = preferred,
): string {
  const root = group === "" ? `/api/${version}` : `/apis/${group}/${version}`;
  const place = namespace === undefined ? "" : `/namespaces/${encodeURIComponent(namespace)}`;
  return `${root}${place}/${plural}`;
}

function storedKinds(answer: ApiAnswer): readonly ServedKind[] {
  const { items = [] } = (dataOf(answer) ?? {}) as Partial<Discovery>;
  return items.flatMap(({ metadata, versions }) => {
    const group = metadata?.name ?? "";
    const isForeign = group.includes(".") && !group.endsWith(".k8s.io");
    const found = new Map<string, ServedKind>();
    for (const { version, resources = [] } of versions)
      for (const {
        resource: plural,
        responseKind,
        scope,
        verbs,
        singularResource,
        shortNames = [],
        categories = [],
      } of resources) {
        const objectKind = responseKind?.kind;
        if (objectKind === undefined || !neededVerbs.every((verb) => verbs.includes(verb)))
          continue;
        const isNamespaced = scope === "Namespaced";
        const kind = isForeign ? `${objectKind}.${group}` : objectKind;
        const served = [...(found.get(plural)?.versions ?? []), version];
        found.set(plural, {
          kind,
          objectKind,
          group,
          plural,
          isNamespaced,
          versions: served,
          singular: singularResource || objectKind.toLowerCase(),
          shortNames,
          categories,
        });
      }
    return [...found.values()];
  });
}
