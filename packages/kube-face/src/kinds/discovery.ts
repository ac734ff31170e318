/** API discovery: the groups, versions and kinds that the server has. */

import { type Json, type JsonObject, plainText } from "../values/json.ts";
import { apiVersionOf, type Kind } from "./kind.ts";
import { subresourcesOf } from "./subresources.ts";
import { compareVersions } from "./version-priority.ts";

/** The content type of aggregated discovery. Clients check it. */
export const aggregatedType =
  "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";

/** The aggregated discovery document for the core group, or for all other groups. */
export function aggregatedDiscovery(kinds: readonly Kind[], isCore: boolean): JsonObject {
  const groups = Map.groupBy(
    kinds.filter((kind) => (kind.group === "") === isCore),
    (kind) => kind.group,
  );
  return {
    kind: "APIGroupDiscoveryList",
    apiVersion: "apidiscovery.k8s.io/v2",
    metadata: {},
    items: [...groups].map(([group, members]) => ({
      metadata: isCore ? {} : { name: group },
      versions: [...byVersion(members)].map(([version, all]) => ({
        version,
        freshness: "Current",
        resources: all.map(describeKind),
      })),
    })),
  };
}

/** Clients take the first version of a group as the preferred one. */
function byVersion(members: readonly Kind[]): ReadonlyMap<string, readonly Kind[]> {
  const sorted = members.toSorted((a, b) => compareVersions(a.version, b.version));
  return Map.groupBy(sorted, ({ version }) => version);
}

function describeKind(kind: Kind): Json {
  const { group, version } = kind;
  const responseKind = { group, version, kind: kind.kind };
  return {
    resource: kind.plural,
    responseKind,
    scope: kind.isNamespaced ? "Namespaced" : "Cluster",
    singularResource: kind.singular,
    verbs: kind.verbs,
    shortNames: kind.shortNames,
    categories: kind.categories,
    subresources: subresourcesOf(kind).map(({ name, body, verbs }) => ({
      subresource: name,
      responseKind: body ?? responseKind,
      verbs,
    })),
  };
}

/** The unaggregated discovery document at this path, if there is one. */
export function discoveryAt(kinds: readonly Kind[], path: string): JsonObject | undefined {
  if (path === "/api") {
    return { kind: "APIVersions", versions: ["v1"], serverAddressByClientCIDRs: [] };
  }
  const groups = [
    ...Map.groupBy(
      kinds.filter(({ group }) => group !== ""),
      ({ group }) => group,
    ),
  ].map(([name, members]) => describeGroup(name, members));
  if (path === "/apis") return { kind: "APIGroupList", apiVersion: "v1", groups };
  const group = groups.find(({ name }) => path === `/apis/${plainText(name)}`);
  if (group !== undefined) return { kind: "APIGroup", apiVersion: "v1", ...group };
  const members = kinds.filter((kind) => path === pathOf(kind));
  const [first] = members;
  if (first === undefined) return undefined;
  return {
    kind: "APIResourceList",
    apiVersion: "v1",
    groupVersion: apiVersionOf(first),
    resources: members.flatMap(describeResource),
  };
}

/** `/apis/apps/v1`, `/api/v1` */
export function pathOf(kind: Pick<Kind, "group" | "version">): string {
  return kind.group === "" ? `/api/${kind.version}` : `/apis/${apiVersionOf(kind)}`;
}

function describeGroup(name: string, members: readonly Kind[]): JsonObject {
  const versions = [...byVersion(members).keys()].map((version) => ({
    groupVersion: `${name}/${version}`,
    version,
  }));
  return { name, versions, preferredVersion: versions[0] ?? null };
}

function describeResource(kind: Kind): readonly Json[] {
  const { plural, isNamespaced: namespaced } = kind;
  return [
    {
      name: plural,
      singularName: kind.singular,
      namespaced,
      kind: kind.kind,
      verbs: kind.verbs,
      shortNames: kind.shortNames,
      categories: kind.categories,
    },
    ...subresourcesOf(kind).map(({ name, body, verbs }) => ({
      name: `${plural}/${name}`,
      singularName: "",
      namespaced,
      kind: kind.kind,
      ...body,
      verbs,
    })),
  ];
}
