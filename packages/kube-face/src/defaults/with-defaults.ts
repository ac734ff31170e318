/** Shows an object with the defaults that a server gives it, so that controllers and `kubectl describe` find them. */

import type { Kind } from "../kinds/kind.ts";
import { schemaOf, withCustomDefaults } from "../schema/custom-schema.ts";
import { type Field, jsonFieldsOf, typeName } from "../schema/schema.ts";
import { isList, isObject, type Json, type JsonObject, mapValues } from "../values/json.ts";
import { canonicalQuantity } from "../values/quantity.ts";
import { emptyParts, kindDefaults } from "./kind-defaults.ts";
import { withTypeDefaults } from "./type-defaults.ts";

export function withDefaults(kind: Kind, object: JsonObject): JsonObject {
  if (kind.custom !== undefined) return withCustomDefaults(object, schemaOf(kind)) as JsonObject;
  const filled = fill({ ...emptyParts(kind), ...object }, typeName(kind));
  return kindDefaults[kind.kind]?.(filled) ?? filled;
}

/** Fills in an object and everything below it that has a type; shares what stays the same. */
function fill(object: JsonObject, type: string): JsonObject {
  const fields = jsonFieldsOf(type);
  if (fields === undefined) return object;
  const filled = withTypeDefaults(object, type);
  let changed: JsonObject | undefined;
  for (const [name, value] of Object.entries(filled)) {
    const field = fields.get(name);
    if (field === undefined || value === undefined) continue;
    if (field.isOptional && isEmpty(value, field)) {
      changed ??= { ...filled };
      delete changed[name];
      continue;
    }
    const next = fillField(value, field);
    if (next !== value) (changed ??= { ...filled })[name] = next;
  }
  return changed ?? filled;
}

function fillField(value: Json, { type, holds }: Field): Json {
  if (type === "quantity" && value !== null) {
    return isObject(value)
      ? mapValues(value, canonicalQuantity)
      : isList(value)
        ? value.map(canonicalQuantity)
        : canonicalQuantity(value);
  }
  if (jsonFieldsOf(type) === undefined) return value;
  if (holds === "one") return isObject(value) ? fill(value, type) : value;
  if (holds === "list" && isList(value)) {
    const items = value.map((item) => (isObject(item) ? fill(item, type) : item));
    return items.some((item, index) => item !== value[index]) ? items : value;
  }
  return value;
}

/** An object with fields of its own is never empty, whatever they say. */
function isEmpty(value: Json, { holds }: Field): boolean {
  if (holds === "map" && isObject(value)) return Object.keys(value).length === 0;
  return value === "" || value === 0 || value === false || (isList(value) && value.length === 0);
}
