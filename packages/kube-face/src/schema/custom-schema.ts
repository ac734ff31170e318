/** Prunes and defaults custom resources by the schema in their CustomResourceDefinition. */

import type { Kind } from "../kinds/kind.ts";
import { isList, isObject, type Json, type JsonObject, mapValues } from "../values/json.ts";
import { checkValue } from "../values/limits.ts";
import { at, objectAt } from "../values/read.ts";

const identityFields = new Set(["apiVersion", "kind", "metadata"]);

/** Undefined if the definition has no schema. Its objects may then have any field. */
export function schemaOf(kind: Kind): Json | undefined {
  return at(kind.custom, "schema", "openAPIV3Schema");
}

function fieldSchema(schema: Json | undefined, name: string): Json | undefined {
  return at(schema, "properties", name) ?? at(schema, "additionalProperties");
}

export function fieldPath(path: string, name: string): string {
  return path === "" ? name : `${path}.${name}`;
}

/**
 * A default is repeated for every list item, so a small request could otherwise expand without bound. Defaulting stops at
 * this size, which is more than the API accepts for an object.
 */
export const maxDefaultBytes: number = 16 * 1024 * 1024;

interface Default {
  readonly name: string;
  readonly value: Json;
  readonly bytes: number;
}

const declaredDefaults = new WeakMap<JsonObject, readonly Default[]>();

function defaultsOf(schema: JsonObject): readonly Default[] {
  let defaults = declaredDefaults.get(schema);
  if (defaults === undefined) {
    defaults = Object.entries(objectAt(schema, "properties")).flatMap(([name, field]) => {
      const value = at(field, "default");
      return value === undefined ? [] : [{ name, value, bytes: name.length + checkValue(value) }];
    });
    declaredDefaults.set(schema, defaults);
  }
  return defaults;
}

export function withCustomDefaults(object: JsonObject, rootSchema: Json | undefined): JsonObject {
  let addedBytes = 0;
  const fill = (value: Json, schema: Json | undefined): Json => {
    if (!isObject(schema) || addedBytes > maxDefaultBytes) return value;
    if (isList(value)) return value.map((item) => fill(item, schema["items"]));
    if (!isObject(value)) return value;
    const filled = { ...value };
    for (const { name, value: fallback, bytes } of defaultsOf(schema)) {
      const given = at(value, name);
      const isUnset = given === null && at(schema, "properties", name, "nullable") !== true;
      if (given !== undefined && !isUnset) continue;
      filled[name] = fallback;
      addedBytes += bytes;
    }
    return mapValues(filled, (child, name) => fill(child, fieldSchema(schema, name)));
  };
  return fill(object, rootSchema) as JsonObject;
}

export interface PrunedObject {
  /** The object without unknown fields, and without nulls in fields that are not nullable. */
  readonly known: JsonObject;
  /** The paths of the unknown fields. */
  readonly unknown: readonly string[];
}

export function pruneCustom(kind: Kind, object: JsonObject): PrunedObject {
  const unknown: string[] = [];
  const prune = (value: Json, schema: Json | undefined, path: string, inOpenList = false): Json => {
    if (!isObject(schema)) return value;
    const isOpen = inOpenList || schema["x-kubernetes-preserve-unknown-fields"] === true;
    if (isList(value)) {
      return value.map((item, index) => prune(item, schema["items"], `${path}[${index}]`, isOpen));
    }
    if (!isObject(value)) return value;
    const isResource = path === "" || schema["x-kubernetes-embedded-resource"] === true;
    return mapValues(value, (child, name) => {
      if (isResource && identityFields.has(name)) return child;
      const childSchema = fieldSchema(schema, name);
      if (childSchema === undefined && !isOpen) {
        unknown.push(fieldPath(path, name));
        return undefined;
      }
      if (child === null && isObject(childSchema) && childSchema["nullable"] !== true) {
        return undefined;
      }
      return prune(child, childSchema, fieldPath(path, name));
    });
  };
  return { known: prune(object, schemaOf(kind), "") as JsonObject, unknown };
}
