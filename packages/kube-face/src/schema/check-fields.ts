/** Finds unknown fields and values of the wrong type in an object of a built-in kind. */

import { builtInKinds } from "../kinds/built-in-kinds.ts";
import type { Kind } from "../kinds/kind.ts";
import {
  canonicalJson,
  isList,
  isObject,
  type Json,
  type JsonObject,
  jsonTypeOf,
  mapValues,
} from "../values/json.ts";
import { objectAt } from "../values/read.ts";
import { scalarCheckOf, withPlainNotation } from "./scalars.ts";
import { type Field, jsonFieldsOf, typeName } from "./schema.ts";

export interface FieldProblem {
  readonly message: string;
  /** Set for an unknown field. The client chooses whether that is an error. */
  readonly unknownPath?: string;
  /** Set for an invalid value: the field, without list indexes, and the value. */
  readonly identity?: string;
}

/** The types that have `kind` and `apiVersion` fields, even when they are nested in an object. */
const kindTypes = new Set([
  ...builtInKinds.map(typeName),
  "authentication.v1.TokenRequest",
  "autoscaling.v1.Scale",
  "meta.DeleteOptions",
  "policy.v1.Eviction",
]);

function isTypeMeta(type: string, name: string): boolean {
  return (name === "kind" || name === "apiVersion") && kindTypes.has(type);
}

/** Yields the problems in field order. */
export function* checkFields(value: Json, type: string, path = ""): Generator<FieldProblem> {
  const fields = jsonFieldsOf(type);
  if (fields === undefined || !isObject(value)) return;
  for (const [name, child = null] of Object.entries(value)) {
    const field = fields.get(name);
    const at = path === "" ? name : `${path}.${name}`;
    if (field !== undefined) yield* checkField(child, field, at, type);
    else if (isTypeMeta(type, name)) yield* checkOne(child, "string", at, type);
    else yield unknownField(at);
  }
}

/**
 * Leaves out the problems that the object has already. An object that was stored under weaker
 * checks can then be applied again, be repaired one field at a time, and lose its finalizers.
 */
export function withoutKnownProblems(
  problems: readonly FieldProblem[],
  kind: Kind,
  shown: JsonObject | undefined,
): readonly FieldProblem[] {
  if (problems.length === 0 || shown === undefined) return problems;
  const known =
    kind.custom === undefined
      ? checkFields(shown, typeName(kind))
      : checkFields(objectAt(shown, "metadata"), "meta.ObjectMeta", "metadata");
  const identities = new Set(
    known.flatMap(({ identity }) => (identity === undefined ? [] : [identity])),
  );
  return problems.filter(({ identity = "" }) => !identities.has(identity));
}

export function unknownField(path: string): FieldProblem {
  return { message: `unknown field "${path}"`, unknownPath: path };
}

function withoutIndexes(path: string): string {
  return path.replaceAll(/\[\d+\]/g, "");
}

function identityOf(path: string, value: Json): string {
  return `${withoutIndexes(path)}=${canonicalJson(value)}`;
}

/** @param owner The type that declares the field. */
function* checkField(
  value: Json,
  field: Field,
  path: string,
  owner: string,
): Generator<FieldProblem> {
  const { type, holds } = field;
  if (value === null) return;
  if (holds === "one") yield* checkItem(value, field, path, owner);
  else if (holds === "list" && isList(value)) {
    for (const [index, item] of value.entries())
      yield* checkItem(item, field, `${path}[${index}]`, owner);
  } else if (holds === "map" && isObject(value)) {
    const isStruct = jsonFieldsOf(type) !== undefined;
    for (const [key, item = null] of Object.entries(value))
      yield* checkItem(item, field, isStruct ? `${path}.${key}` : path, owner);
  } else {
    const expected = `${holds === "list" ? "[]" : "map[string]"}${goName(type)}`;
    yield wrongType(value, expected, path, owner);
  }
}

function checkItem(
  value: Json,
  { type, alternative }: Field,
  path: string,
  owner: string,
): Iterable<FieldProblem> {
  if (alternative === undefined) return checkOne(value, type, path, owner);
  if (alternative === "bool" && typeof value === "boolean") return [];
  // Go ignores a scalar where it expects a schema or a list.
  if (alternative !== "bool" && !isObject(value) && !isList(value)) return [];
  const actual = isList(value) && alternative !== "bool" ? alternative : type;
  // These types have a decoder of their own, which drops unknown fields even from a strict request.
  return checkOne(value, actual, path, owner).filter(
    ({ unknownPath }) => unknownPath === undefined,
  );
}

function* checkOne(
  value: Json,
  type: string,
  path: string,
  owner: string,
): Generator<FieldProblem> {
  if (value === null) return;
  const checkScalar = scalarCheckOf(type);
  if (checkScalar !== undefined) {
    const problem = checkScalar(value, path);
    if (problem === undefined) return;
    yield "expected" in problem
      ? wrongType(value, problem.expected, path, owner)
      : { message: problem.message, identity: identityOf(path, value) };
  } else if (type.startsWith("[") && isList(value)) {
    for (const item of value) yield* checkOne(item, type.slice(1, -1), path, owner);
  } else if (!type.startsWith("[") && isObject(value)) yield* checkFields(value, type, path);
  else yield wrongType(value, goName(type), path, owner);
}

/** `core.v1.Container` is `v1.Container`. */
function goName(type: string): string {
  if (type === "bytes") return "[]uint8";
  if (type.startsWith("[")) return `[]${goName(type.slice(1, -1))}`;
  const parts = type.replace(/^meta\./, "v1.").split(".");
  return parts.slice(-2).join(".");
}

/** Uses the wording of Go's JSON decoder, which people search for. */
function wrongType(value: Json, expected: string, path: string, owner: string): FieldProblem {
  const given = jsonTypeOf(value).replace("boolean", "bool");
  const field = `${owner.split(".").at(-1)}.${withoutIndexes(path)}`;
  const message = `json: cannot unmarshal ${given} into Go struct field ${field} of type ${expected}`;
  return { message, identity: identityOf(path, value) };
}

/** Returns the object without its unknown fields. */
export function knownFields(object: JsonObject, type: string): JsonObject {
  const fields = jsonFieldsOf(type);
  if (fields === undefined) return object;
  return mapValues(object, (value, name) => {
    const field = fields.get(name);
    if (field !== undefined) return knownValue(value, field);
    return isTypeMeta(type, name) ? value : undefined;
  });
}

function knownValue(value: Json, { type, holds }: Field): Json {
  if (type === "raw" || type === "fieldsV1") return value;
  const known = (item: Json): Json =>
    isObject(item) ? knownFields(item, type) : withPlainNotation(item, type);
  if (isList(value)) return value.map(known);
  if (holds !== "map" || !isObject(value)) return known(value);
  // Go decodes a null in a map of strings as an empty string. In YAML, that is `key:` without a
  // value.
  const isText = type === "string" || type === "bytes";
  return mapValues(value, (item) => (isText ? (item ?? "") : known(item)));
}
