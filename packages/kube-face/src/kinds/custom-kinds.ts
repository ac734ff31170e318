/**
 * The kinds that are not built in: those of a stored CustomResourceDefinition, and those that a
 * backend reports.
 */

import type { ApiResource } from "@engenho/sdk";
import { factsRecordRef, isEtcdRecordKind, mixRecordKind } from "@engenho/sdk/internal";
import { isObject, type JsonObject } from "../values/json.ts";
import { at, listAt, objectAt, textAt } from "../values/read.ts";
import { isEstablished, nameConflictOf } from "./established.ts";
import type { Kind } from "./kind.ts";
import { compareVersions } from "./version-priority.ts";

/** In the order in which kube-apiserver lists them for custom kinds. */
const verbs = ["delete", "deletecollection", "get", "list", "patch", "create", "update", "watch"];

/** One kind for each served version. */
export function servedKinds(definition: JsonObject): readonly Kind[] {
  if (!isEstablished(definition)) return [];
  return declaredKinds(definition).filter(({ custom }) => at(custom, "served") !== false);
}

/** One kind for each version, served or not. An incomplete definition declares none. */
export function declaredKinds(definition: JsonObject): readonly Kind[] {
  const group = textAt(definition, "spec", "group");
  const plural = textAt(definition, "spec", "names", "plural");
  const kind = textAt(definition, "spec", "names", "kind");
  if (group === undefined || plural === undefined || kind === undefined) return [];
  // A definition must not expose engenho's own records, or take them along when it is deleted.
  const stored = `${kind}.${group}`;
  if (isEtcdRecordKind(stored) || stored === mixRecordKind || stored === factsRecordRef.kind)
    return [];
  const spec = objectAt(definition, "spec");
  const hasConflict = nameConflictOf(definition) !== undefined;
  const accepted = hasConflict ? at(definition, "status", "acceptedNames") : spec["names"];
  const names = (field: string): readonly string[] =>
    listAt(accepted, field).filter((name) => typeof name === "string");
  return listAt(definition, "spec", "versions")
    .filter(isObject)
    .map((custom) => ({
      group,
      version: textAt(custom, "name") ?? "v1",
      plural,
      singular: textAt(accepted, "singular") ?? kind.toLowerCase(),
      kind,
      isNamespaced: at(definition, "spec", "scope") !== "Cluster",
      shortNames: names("shortNames"),
      categories: names("categories"),
      hasStatus: at(custom, "subresources", "status") !== undefined,
      hasScale: at(custom, "subresources", "scale") !== undefined,
      verbs,
      custom,
      definition: { name: textAt(definition, "metadata", "name") ?? "", spec },
      listKind: textAt(accepted, "listKind"),
      deprecation: deprecationOf(spec, custom),
    }));
}

/**
 * The default text is kube-apiserver's. It names the best version that is newer and not deprecated.
 */
function deprecationOf(spec: JsonObject, version: JsonObject): string | undefined {
  if (version["deprecated"] !== true) return undefined;
  const name = textAt(version, "name") ?? "";
  const typeIn = (one: string): string =>
    `${textAt(spec, "group")}/${one} ${textAt(spec, "names", "kind")}`;
  const [best] = listAt(spec, "versions")
    .filter((one) => at(one, "served") === true && at(one, "deprecated") !== true)
    .map((one) => textAt(one, "name") ?? "")
    .filter((one) => compareVersions(one, name) < 0)
    .sort(compareVersions);
  const advice = best === undefined ? "" : `; use ${typeIn(best)}`;
  return textAt(version, "deprecationWarning") ?? `${typeIn(name)} is deprecated${advice}`;
}

/**
 * One kind for each version of a resource that the backend's system serves. The system has its
 * schema.
 */
export function reportedKinds(resource: ApiResource): readonly Kind[] {
  const { group, plural, kind, namespaced, versions } = resource;
  return versions.map((version) => ({
    group,
    version,
    plural,
    singular: resource.singular || kind.toLowerCase(),
    kind,
    isNamespaced: namespaced,
    shortNames: resource.shortNames ?? [],
    categories: [],
    hasStatus: false,
    hasScale: false,
    verbs,
    custom: {},
  }));
}
