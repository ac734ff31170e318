/** Finds unknown fields and values of the wrong type in an object of a built-in kind. */

import {
  isList,
  isObject,
  type Json,
  type JsonObject,
  jsonTypeOf,
  mapValues,
  plainText,
} from "../values/json.ts";
import { builtInKinds } from "../kinds/built-in-kinds.ts";
import { amountOf } from "../values/quantity.ts";
import { type Field, jsonFieldsOf, typeName } from "./schema.ts";

export interface FieldProblem {
  readonly message: string;
  /** Set for an unknown field. The client chooses whether that is an error. */
  readonly unknownPath?: string;
}

/** The JSON type of each scalar. */
const jsonTypes: Readonly<Record<string, string>> = {
  string: "string",
  bytes: "string",
  time: "string",
  microTime: "string",
  bool: "boolean",
  int32: "number",
  int64: "number",
  double: "number",
};
const freeForm = new Set(["raw", "fieldsV1", "intOrString"]);

/**
 * Whether the type has `kind` and `apiVersion` fields, even when it is nested in another object.
 */
function hasTypeMeta(type: string): boolean {
  return kindTypes.has(type);
}
const kindTypes = new Set(builtInKinds.map(typeName));

/** Yields the problems in field order. */
export function* checkFields(value: Json, type: string, path = ""): Generator<FieldProblem> {
  const fields = jsonFieldsOf(type);
  if (fields === undefined || !isObject(value)) return;
  for (const [name, child] of Object.entries(value)) {
    const field = fields.get(name);
    const at = path === "" ? name : `${path}.${name}`;
    if (field !== undefined) yield* checkField(child ?? null, field, at, type);
    else if (!hasTypeMeta(type) || (name !== "kind" && name !== "apiVersion")) {
      yield unknownField(at);
    }
  }
}

export function unknownField(path: string): FieldProblem {
  return { message: `unknown field "${path}"`, unknownPath: path };
}

/** @param owner The type that declares the field. */
function* checkField(
  value: Json,
  { type, holds }: Field,
  path: string,
  owner: string,
): Generator<FieldProblem> {
  if (value === null) return;
  if (holds === "one") yield* checkOne(value, type, path, owner);
  else if (holds === "list" && isList(value)) {
    for (const [index, item] of value.entries())
      yield* checkOne(item, type, `${path}[${index}]`, owner);
  } else if (holds === "map" && isObject(value)) {
    for (const item of Object.values(value)) yield* checkOne(item ?? null, type, path, owner);
  } else {
    yield wrongType(
      value,
      `${holds === "list" ? "[]" : "map[string]"}${goName(type)}`,
      path,
      owner,
    );
  }
}

const invalidQuantity =
  "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'";

function* checkOne(
  value: Json,
  type: string,
  path: string,
  owner: string,
): Generator<FieldProblem> {
  if (value === null || freeForm.has(type)) return;
  if (type === "quantity") {
    if (Number.isNaN(amountOf(value))) yield { message: invalidQuantity };
  } else if (
    jsonTypeOf(value) !== (type.startsWith("[") ? "array" : (jsonTypes[type] ?? "object"))
  ) {
    yield wrongType(value, goName(type), path, owner);
  } else if (type === "int32" || type === "int64") {
    if (!fitsInteger(value, type)) yield wrongType(value, type, path, owner);
  } else if (type === "time" || type === "microTime") {
    if (!timeSyntax.test(plainText(value))) yield { message: `${path} must be an RFC 3339 time` };
  } else if (type === "bytes") yield* checkBase64(plainText(value));
  else yield* checkFields(value, type, path);
}

const timeSyntax = /^\d{4}-\d\d-\d\dT\d\d?:\d\d:\d\d(?:[.,]\d+)?(?:Z|[+-]\d\d:\d\d)$/;

function fitsInteger(value: Json, type: "int32" | "int64"): boolean {
  const number = Number(plainText(value));
  // The largest int64 rounds up to 2 ** 63 as a double.
  const highest = type === "int32" ? 2 ** 31 - 1 : 2 ** 63;
  return Number.isInteger(number) && number >= -highest - 1 && number <= highest;
}

function* checkBase64(lines: string): Generator<FieldProblem> {
  const text = lines.replaceAll(/[\r\n]/g, "");
  const stray = text.replace(/==?$/, "").search(/[^A-Za-z0-9+/]/);
  if (stray < 0 && text.length % 4 === 0) return;
  const offset = stray < 0 ? text.length - (text.length % 4) : stray;
  yield { message: `illegal base64 data at input byte ${offset}` };
}

/** `core.v1.Container` is `v1.Container`. */
function goName(type: string): string {
  if (type === "bytes") return "[]uint8";
  const parts = type.replace(/^meta\./, "v1.").split(".");
  return parts.slice(-2).join(".");
}

/** Uses the wording of Go's JSON decoder, which people search for. */
function wrongType(value: Json, expected: string, path: string, owner: string): FieldProblem {
  const given = jsonTypeOf(value).replace("boolean", "bool");
  const field = `${owner.split(".").at(-1)}.${path.replaceAll(/\[\d+\]/g, "")}`;
  const message = `json: cannot unmarshal ${given} into Go struct field ${field} of type ${expected}`;
  return { message };
}

/** Returns the object without its unknown fields. */
export function knownFields(object: JsonObject, type: string): JsonObject {
  const fields = jsonFieldsOf(type);
  if (fields === undefined) return object;
  const isKnown = (name: string): boolean =>
    fields.has(name) || (hasTypeMeta(type) && (name === "kind" || name === "apiVersion"));
  const kept = Object.entries(object).flatMap(([name, value]): [string, Json][] => {
    if (value === undefined || !isKnown(name)) return [];
    const field = fields.get(name);
    return [[name, field === undefined ? value : knownValue(value, field)]];
  });
  return Object.fromEntries(kept);
}

function knownValue(value: Json, { type, holds }: Field): Json {
  // Go decodes a null in a map of strings as an empty string. In YAML, that is `key:` without a
  // value.
  if (holds === "map" && isObject(value) && (type === "string" || type === "bytes")) {
    return mapValues(value, (item) => item ?? "");
  }
  if (jsonFieldsOf(type) === undefined) return value;
  if (isList(value)) {
    return value.map((item) => (isObject(item) ? knownFields(item, type) : item));
  }
  return isObject(value) && holds === "one" ? knownFields(value, type) : value;
}
