/**
 * A stored object can have fields that this API does not know, such as those of a newer Kubernetes.
 * They pass the checks of a write, so that changing one field does not erase others.
 */

import type { Kind } from "../kinds/kind.ts";
import { jsonFieldsOf, typeName } from "../schema/schema.ts";
import { isList, isObject, type Json, type JsonObject, omit } from "../values/json.ts";
import { at } from "../values/read.ts";

type Path = readonly (number | string)[];

export interface UnknownField {
  readonly path: Path;
  readonly value: Json;
}

/** The unknown fields of `body` that `stored` has too. */
export function keptFields(
  kind: Kind,
  body: JsonObject,
  stored: JsonObject | undefined,
): readonly UnknownField[] {
  // A patch can move an item, so its position in a list does not count.
  const nameOf = ({ path }: UnknownField): string =>
    JSON.stringify(path.filter((step) => typeof step === "string"));
  const storedNames = new Set(unknownFieldsOf(kind, stored).map(nameOf));
  if (storedNames.size === 0) return [];
  return unknownFieldsOf(kind, body).filter((field) => storedNames.has(nameOf(field)));
}

/** A custom kind's schema prunes its stored objects too, as in a cluster, except in `metadata`. */
function unknownFieldsOf(kind: Kind, object: JsonObject | undefined): readonly UnknownField[] {
  const type = typeName(kind);
  if (jsonFieldsOf(type) !== undefined) return [...unknownIn(object, type, [])];
  return [...unknownIn(at(object, "metadata"), "meta.ObjectMeta", ["metadata"])];
}

function* unknownIn(object: Json | undefined, type: string, path: Path): Generator<UnknownField> {
  const fields = jsonFieldsOf(type);
  if (fields === undefined || !isObject(object)) return;
  for (const [name, value] of Object.entries(object)) {
    if (value === undefined) continue;
    const field = fields.get(name);
    if (field === undefined) {
      const isIdentity = path.length === 0 && (name === "kind" || name === "apiVersion");
      if (!isIdentity) yield { path: [...path, name], value };
    } else if (field.holds === "one") {
      yield* unknownIn(value, field.type, [...path, name]);
    } else if (jsonFieldsOf(field.type) !== undefined) {
      const items = isList(value) ? value.entries() : Object.entries(isObject(value) ? value : {});
      for (const [step, item] of items) yield* unknownIn(item, field.type, [...path, name, step]);
    }
  }
}

export function withFields(object: JsonObject, fields: readonly UnknownField[]): JsonObject {
  return fields.reduce((result, { path, value }) => put(result, path, value) as JsonObject, object);
}

export function withoutFields(object: JsonObject, fields: readonly UnknownField[]): JsonObject {
  return fields.reduce((result, { path }) => put(result, path, undefined) as JsonObject, object);
}

/** @param value Undefined removes the field. */
function put(container: Json | undefined, path: Path, value: Json | undefined): Json | undefined {
  const [step, ...rest] = path;
  if (step === undefined) return value;
  if (typeof step === "number") {
    if (!isList(container)) return container;
    return container.with(step, put(container[step], rest, value) ?? null);
  }
  const object = isObject(container) ? container : {};
  const child = put(at(object, step), rest, value);
  return child === undefined ? omit(object, step) : { ...object, [step]: child };
}
