/** The kinds that a stored CustomResourceDefinition declares. */

import { isObject, type JsonObject } from "../values/json.ts";
import { at, listAt, textAt } from "../values/read.ts";
import type { Kind } from "./kind.ts";

/** In the order that a server has for custom kinds. */
const verbs = "delete deletecollection get list patch create update watch".split(" ");

/** One for each version that is served; none where it is incomplete. */
export function customKinds(definition: JsonObject): readonly Kind[] {
  const group = textAt(definition, "spec", "group");
  const plural = textAt(definition, "spec", "names", "plural");
  const kind = textAt(definition, "spec", "names", "kind");
  if (group === undefined || plural === undefined || kind === undefined) return [];
  const names = (field: string): readonly string[] =>
    listAt(definition, "spec", "names", field).filter((name) => typeof name === "string");
  return listAt(definition, "spec", "versions")
    .filter(isObject)
    .filter((version) => version["served"] !== false)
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
