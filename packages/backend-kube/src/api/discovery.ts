/** Reads the server's API discovery. */

import type { ApiClient, ApiResponse } from "./api-client.ts";
import { dataOf } from "./api-error.ts";
import { referenceKindOf, type ServedKind } from "./served-kinds.ts";

export interface Discovered {
  readonly all: readonly ServedKind[];
  /** The kinds that support every verb that a store needs, one for each name. */
  readonly storable: readonly ServedKind[];
  /** Aggregated API groups whose server is down, so that their kinds are unknown. */
  readonly staleGroups: readonly string[];
}

/** An item of an `APIGroupDiscoveryList` of `apidiscovery.k8s.io/v2`. */
interface Group {
  readonly metadata?: { readonly name?: string };
  readonly versions?: readonly {
    readonly version: string;
    readonly freshness?: "Current" | "Stale";
    readonly resources?: readonly {
      readonly resource: string;
      readonly singularResource?: string;
      readonly shortNames?: readonly string[];
      readonly categories?: readonly string[];
      readonly responseKind?: { readonly kind: string };
      readonly scope: "Namespaced" | "Cluster";
      readonly verbs?: readonly string[] | null;
    }[];
  }[];
}

const accept = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";

const neededVerbs = ["create", "delete", "get", "list", "patch", "watch"];

/** The metrics APIs are read-only and often down, and no store can have objects in them. */
const metricsGroup = /(^|\.)metrics\.k8s\.io$/;

export class Discovery {
  /** The result of the last refresh. */
  latest: Discovered = { all: [], storable: [], staleGroups: [] };
  readonly #client: ApiClient;
  #core: readonly Group[] | undefined;
  #etag = "";

  constructor(client: ApiClient) {
    this.#client = client;
  }

  /** Queries the server. While nothing changes, its response has no body. */
  async refresh(signal?: AbortSignal): Promise<Discovered> {
    this.#core ??= groupsOf(await this.#client.send({ path: "/api", headers: { accept }, signal }));
    const headers = { accept, "if-none-match": this.#etag };
    const response = await this.#client.send({ path: "/apis", headers, signal });
    if (response.status === 304) return this.latest;
    const groups = [...this.#core, ...groupsOf(response)];
    const all = groups.flatMap(kindsOf);
    const storable = new Map<string, ServedKind>();
    for (const kind of all) {
      // The first kind of a name wins. Event is in two groups, and both show the same objects.
      if (!storable.has(kind.kind) && neededVerbs.every((verb) => kind.verbs.includes(verb)))
        storable.set(kind.kind, kind);
    }
    const staleGroups = groups.filter(isStale).map(nameOf);
    this.#etag = response.headers.etag ?? "";
    this.latest = { all, storable: [...storable.values()], staleGroups };
    return this.latest;
  }
}

function groupsOf(response: ApiResponse): readonly Group[] {
  return (dataOf(response) as { readonly items?: readonly Group[] } | undefined)?.items ?? [];
}

function nameOf({ metadata }: Group): string {
  return metadata?.name ?? "";
}

/**
 * A stale version that still names its kinds does not count here: listing those kinds shows whether
 * they work.
 */
function isStale(group: Group): boolean {
  if (metricsGroup.test(nameOf(group))) return false;
  const { versions = [] } = group;
  return versions.some(({ freshness, resources }) => freshness === "Stale" && !resources?.length);
}

function kindsOf(discovered: Group): ServedKind[] {
  const group = nameOf(discovered);
  const byPlural = new Map<string, ServedKind>();
  for (const { version, resources = [] } of discovered.versions ?? []) {
    for (const resource of resources) {
      const objectKind = resource.responseKind?.kind;
      if (!objectKind) continue;
      const preferred = byPlural.get(resource.resource) ?? {
        kind: referenceKindOf(group, objectKind),
        objectKind,
        group,
        plural: resource.resource,
        singular: resource.singularResource || objectKind.toLowerCase(),
        shortNames: resource.shortNames ?? [],
        categories: resource.categories ?? [],
        versions: [],
        verbs: resource.verbs ?? [],
        isNamespaced: resource.scope === "Namespaced",
      };
      byPlural.set(resource.resource, { ...preferred, versions: [...preferred.versions, version] });
    }
  }
  return [...byPlural.values()];
}
