/** The kinds that are not built in: those of a stored CustomResourceDefinition, and those that a backend reports. */

import type { ApiResource } from "@engenho/sdk";
import { isObject, type JsonObject } from "../values/json.ts";
import { at, listAt, textAt } from "../values/read.ts";
import type { Kind } from "./kind.ts";

/** In the order in which kube-apiserver lists them for custom kinds. */
const verbs = ["delete", "deletecollection", "get", "list", "patch", "create", "update", "watch"];

/** One kind for each served version. */
export function servedKinds(definition: JsonObject): readonly Kind[] {
  return declaredKinds(definition).filter(({ custom }) => at(custom, "served") !== false);
}

/** One kind for each version, served or not. An incomplete definition declares none. */
export function declaredKinds(definition: JsonObject): readonly Kind[] {
  const group = textAt(definition, "spec", "group");
  const plural = textAt(definition, "spec", "names", "plural");
  const kind = textAt(definition, "spec", "names", "kind");
  if (group === undefined || plural === undefined || kind === undefined) return [];
  const names = (field: string): readonly string[] =>
    listAt(definition, "spec", "names", field).filter((name) => typeof name === "string");
  return listAt(definition, "spec", "versions")
    .filter(isObject)
    .map((custom) => ({
      group,
      version: textAt(custom, "name") ?? "v1",
      plural,
      singular: textAt(definition, "spec", "names", "singular") ?? kind.toLowerCase(),
      kind,
      isNamespaced: at(definition, "spec", "scope") !== "Cluster",
      shortNames: names("shortNames"),
      categories: names("categories"),
      hasStatus: at(custom, "subresources", "status") !== undefined,
      hasScale: at(custom, "subresources", "scale") !== undefined,
      verbs,
      custom,
    }));
}

/** One kind for each version of a resource that the backend's system serves. The system has its schema. */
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
