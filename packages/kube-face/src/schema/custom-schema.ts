/** Prunes and defaults custom resources by the schema in their CustomResourceDefinition. */

import type { Kind } from "../kinds/kind.ts";
import { isList, isObject, type Json, type JsonObject, mapValues } from "../values/json.ts";
import { checkValue } from "../values/limits.ts";
import { at, objectAt } from "../values/read.ts";
import { knownFields } from "./check-fields.ts";

const identityFields = new Set(["apiVersion", "kind", "metadata"]);

/** Undefined if the definition has no schema. Its objects may then have any field. */
export function schemaOf(kind: Kind): Json | undefined {
  return at(kind.custom, "schema", "openAPIV3Schema");
}

function fieldSchema(schema: Json | undefined, name: string): Json | undefined {
  return at(schema, "properties", name) ?? at(schema, "additionalProperties");
}

/** Whether the value is a null that its schema does not allow. */
function isUnset(value: Json | undefined, schema: Json | undefined): boolean {
  return value === null && isObject(schema) && schema["nullable"] !== true;
}

export function fieldPath(path: string, name: string): string {
  return path === "" ? name : `${path}.${name}`;
}

/**
 * A default is repeated for every list item, so a small request could otherwise expand without
 * bound. Defaulting stops at this size, which is more than the API accepts for an object.
 */
export const maxDefaultBytes: number = 16 * 1024 * 1024;

interface Default {
  readonly name: string;
  readonly value: Json;
  readonly bytes: number;
}

const declaredDefaults = new WeakMap<JsonObject, readonly Default[]>();

function defaultsOf(schema: JsonObject): readonly Default[] {
  return declaredDefaults.getOrInsertComputed(schema, () =>
    Object.entries(objectAt(schema, "properties")).flatMap(([name, field]) => {
      const value = at(field, "default");
      return value === undefined ? [] : [{ name, value, bytes: name.length + checkValue(value) }];
    }),
  );
}

export function withCustomDefaults(object: JsonObject, rootSchema: Json | undefined): JsonObject {
  let addedBytes = 0;
  const fill = (value: Json, schema: Json | undefined): Json => {
    if (!isObject(schema) || addedBytes > maxDefaultBytes) return value;
    if (isUnset(value, schema) && (schema["default"] ?? null) !== null) {
      addedBytes += checkValue(schema["default"]);
      return fill(schema["default"] ?? null, schema);
    }
    if (isList(value)) return value.map((item) => fill(item, schema["items"]));
    if (!isObject(value)) return value;
    const filled = { ...value };
    for (const { name, value: fallback, bytes } of defaultsOf(schema)) {
      if (at(value, name) !== undefined) continue;
      filled[name] = fallback;
      addedBytes += bytes;
    }
    return mapValues(filled, (child, name) => fill(child, fieldSchema(schema, name)));
  };
  return fill(object, rootSchema) as JsonObject;
}

export interface Pruned<Value> {
  /**
   * The value without unknown fields, and without nulls in fields that are neither nullable nor
   * have a default.
   */
  readonly known: Value;
  /** The paths of the unknown fields. */
  readonly unknown: readonly string[];
}

export function pruneCustom(kind: Kind, object: JsonObject): Pruned<JsonObject> {
  return pruneBySchema(object, schemaOf(kind), "");
}

/** @param rootPath Empty for a whole resource. */
export function pruneBySchema<Value extends Json>(
  root: Value,
  rootSchema: Json | undefined,
  rootPath: string,
): Pruned<Value> {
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
      if (isResource && name === "metadata" && path !== "" && isObject(child)) {
        return knownFields(child, "meta.ObjectMeta");
      }
      if (isResource && identityFields.has(name)) return child;
      const childSchema = fieldSchema(schema, name);
      if (childSchema === undefined && !isOpen) {
        unknown.push(fieldPath(path, name));
        return undefined;
      }
      if (isUnset(child, childSchema) && at(childSchema, "default") === undefined) return undefined;
      return prune(child, childSchema, fieldPath(path, name));
    });
  };
  return { known: prune(root, rootSchema, rootPath) as Value, unknown };
}
