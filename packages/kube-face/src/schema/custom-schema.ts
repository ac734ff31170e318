/** The schema in a CustomResourceDefinition: which fields its objects have, and their defaults. */

import type { Kind } from "../kinds/kind.ts";
import { isList, isObject, type Json, type JsonObject, mapValues, omit } from "../values/json.ts";
import { at, objectAt } from "../values/read.ts";

const identity = new Set(["apiVersion", "kind", "metadata"]);

/** Undefined where the definition has none: its objects can have any field. */
export function schemaOf(kind: Kind): Json | undefined {
  return at(kind.custom, "schema", "openAPIV3Schema");
}

export function fieldSchema(schema: Json | undefined, name: string): Json | undefined {
  return at(schema, "properties", name) ?? at(schema, "additionalProperties");
}

export function withCustomDefaults(value: Json, schema: Json | undefined): Json {
  if (schema === undefined) return value;
  if (isList(value)) return value.map((item) => withCustomDefaults(item, at(schema, "items")));
  if (!isObject(value)) return value;
  const defaults = Object.entries(objectAt(schema, "properties"))
    .filter(([name]) => at(value, name) === undefined)
    .map(([name, field]) => [name, at(field, "default")]);
  const filled: JsonObject = { ...value, ...Object.fromEntries(defaults) };
  return mapValues(filled, (child, name) => withCustomDefaults(child, fieldSchema(schema, name)));
}

/** The object without the fields that the schema does not have, and their paths. */
export function pruneCustom(
  kind: Kind,
  object: JsonObject,
): { readonly known: JsonObject; readonly unknown: readonly string[] } {
  const unknown: string[] = [];
  const prune = (value: Json, schema: Json | undefined, path: string, inOpenList = false): Json => {
    if (!isObject(schema)) return value;
    const isOpen = inOpenList || schema["x-kubernetes-preserve-unknown-fields"] === true;
    if (isList(value)) {
      return value.map((item, index) => prune(item, schema["items"], `${path}[${index}]`, isOpen));
    }
    if (!isObject(value)) return value;
    const isResource = path === "" || schema["x-kubernetes-embedded-resource"] === true;
    const below = (name: string): Json | undefined =>
      isResource && identity.has(name) ? true : fieldSchema(schema, name);
    const pathOf = (name: string): string => (path === "" ? name : `${path}.${name}`);
    const extra = isOpen ? [] : Object.keys(value).filter((name) => below(name) === undefined);
    unknown.push(...extra.map(pathOf));
    return mapValues(omit(value, ...extra), (child, name) =>
      prune(child, below(name), pathOf(name)),
    );
  };
  return { known: prune(object, schemaOf(kind), "") as JsonObject, unknown };
}
