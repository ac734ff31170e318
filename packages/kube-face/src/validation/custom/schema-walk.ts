/** Walks a custom resource together with its schema and its previous version. */

import { listIdentityOf } from "../../ownership/shape.ts";
import { fieldPath } from "../../schema/custom-schema.ts";
import { isList, isObject, type Json, type JsonObject } from "../../values/json.ts";
import { at } from "../../values/read.ts";

/** A value inside a custom resource. */
export interface Node {
  readonly value: Json;
  /**
   * The same value before the update; undefined if there is none, or if it cannot be identified.
   */
  readonly before: Json | undefined;
  readonly schema: JsonObject;
  readonly path: string;
}

/**
 * The fields or items that have a schema.
 *
 * @param mapKeys How paths show the key of a map. Kubernetes uses dots for schema errors and
 *   brackets for rules.
 */
export function* childrenOf(node: Node, mapKeys: "dots" | "brackets"): Generator<Node> {
  const { value, before, schema, path } = node;
  if (isObject(value)) {
    for (const [name, child] of Object.entries(value)) {
      const declared = at(schema, "properties", name);
      const childSchema = declared ?? schema["additionalProperties"];
      if (child === undefined || !isObject(childSchema)) continue;
      const hasBrackets = declared === undefined && mapKeys === "brackets";
      const childPath = hasBrackets ? `${path}[${name}]` : fieldPath(path, name);
      yield { value: child, before: at(before, name), schema: childSchema, path: childPath };
    }
  }
  const { items } = schema;
  if (!isList(value) || !isObject(items)) return;
  // Only the items of a map list can be matched with their previous version.
  const identify = schema["x-kubernetes-list-type"] === "map" ? listIdentityOf(schema) : undefined;
  const oldItems = identify && isList(before) ? Map.groupBy(before, identify) : undefined;
  for (const [index, item] of value.entries()) {
    const oldItem = identify && oldItems?.get(identify(item))?.[0];
    yield { value: item, before: oldItem, schema: items, path: `${path}[${index}]` };
  }
}

/**
 * Yields a schema and every schema nested in it, with the path that Kubernetes uses in errors about
 * definitions.
 */
export function* schemasIn(
  schema: Json | undefined,
  path: string,
): Generator<{ readonly schema: JsonObject; readonly path: string }> {
  if (!isObject(schema)) return;
  yield { schema, path };
  const { properties } = schema;
  for (const [name, field] of Object.entries(isObject(properties) ? properties : {})) {
    yield* schemasIn(field, `${path}.properties[${name}]`);
  }
  yield* schemasIn(schema["items"], `${path}.items`);
  yield* schemasIn(schema["additionalProperties"], `${path}.additionalProperties`);
}

const ruleFlags = new WeakMap<JsonObject, boolean>();

/** Whether the schema, or any schema nested in it, has CEL rules. */
export function hasRules(schema: JsonObject): boolean {
  return ruleFlags.getOrInsertComputed(schema, () =>
    [...schemasIn(schema, "")].some((one) => "x-kubernetes-validations" in one.schema),
  );
}
