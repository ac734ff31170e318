/** Every field of every served kind, from the type data, and objects that have a value there. */

import { builtInKinds } from "../../../src/kinds/built-in-kinds.ts";
import { apiVersionOf, type Kind } from "../../../src/kinds/kind.ts";
import { type Field, jsonFieldsOf, typeName } from "../../../src/schema/schema.ts";
import { isList, isObject, type Json, type JsonObject } from "../../../src/values/json.ts";
import { objectAt } from "../../../src/values/read.ts";

export interface Place {
  readonly kind: Kind;
  /** From the root to the field itself. */
  readonly path: readonly Field[];
  readonly field: Field;
  /** The type that declares the field. */
  readonly owner: string;
}

export const creatableKinds: readonly Kind[] = builtInKinds.filter(({ verbs }) =>
  verbs.includes("create"),
);

export function collectionOf(kind: Kind): string {
  const root = `/${kind.group === "" ? "api" : "apis"}/${apiVersionOf(kind)}`;
  return `${root}${kind.isNamespaced ? "/namespaces/default" : ""}/${kind.plural}`;
}

export function labelOf({ kind, path }: Place): string {
  return [kind.kind, ...path.map(({ name }) => name)].join(".");
}

/** A type that contains itself, as a schema does, is followed once into itself. */
export function* placesIn(
  kind: Kind,
  owner: string = typeName(kind),
  parents: readonly Field[] = [],
): Generator<Place> {
  for (const field of jsonFieldsOf(owner)?.values() ?? []) {
    const path = [...parents, field];
    yield { kind, path, field, owner };
    const repeats = parents.filter(({ type }) => type === field.type).length;
    if (repeats < 2) yield* placesIn(kind, field.type, path);
  }
}

/** The key under which a map gets its value. It is a valid label, file name and resource. */
const mapKey = "cpu";

/** The value of a field that has this one item. */
export function holding({ holds }: Field, item: Json): Json {
  if (holds === "one") return item;
  return holds === "list" ? [item] : { [mapKey]: item };
}

/**
 * Returns the object with the value at the path.
 *
 * @param value Undefined keeps the struct that is there, or adds one.
 * @param newStruct Gives a struct on the way that the object lacks.
 */
export function withValue(
  object: JsonObject,
  [field, ...rest]: readonly Field[],
  value: Json | undefined,
  newStruct: (field: Field) => JsonObject,
): JsonObject {
  if (field === undefined) return object;
  if (rest.length === 0 && value !== undefined) return { ...object, [field.name]: value };
  const current = object[field.name];
  const only = field.holds === "map" ? objectAt(current)[mapKey] : current;
  const [first, ...others] = isList(current) ? current : [only ?? null];
  const item = withValue(isObject(first) ? first : newStruct(field), rest, value, newStruct);
  return { ...object, [field.name]: others.length > 0 ? [item, ...others] : holding(field, item) };
}
