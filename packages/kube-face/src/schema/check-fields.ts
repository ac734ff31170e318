/** Finds fields that a type does not have, and values of another type than it says. */

import {
  isList,
  isObject,
  type Json,
  type JsonObject,
  jsonTypeOf,
  plainText,
} from "../values/json.ts";
import { builtInKinds } from "../kinds/built-in-kinds.ts";
import { amountOf } from "../values/quantity.ts";
import { type Field, jsonFieldsOf, typeName } from "./schema.ts";

export interface FieldProblem {
  readonly message: string;
  /** Whether the field is unknown: clients choose whether that is an error. */
  readonly isUnknown: boolean;
}

/** What JSON has for each scalar. */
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

/** Whether objects of the type say what they are, wherever they stand. */
function isNamedKind(type: string): boolean {
  return kindTypes.has(type);
}
const kindTypes = new Set(builtInKinds.map(typeName));

/** The problems of an object of this type, in the order of its fields. */
export function* checkFields(value: Json, type: string, path = ""): Generator<FieldProblem> {
  const fields = jsonFieldsOf(type);
  if (fields === undefined || !isObject(value)) return;
  for (const [name, child] of Object.entries(value)) {
    const field = fields.get(name);
    const at = path === "" ? name : `${path}.${name}`;
    if (field !== undefined) yield* checkField(child ?? null, field, at, type);
    else if (!isNamedKind(type) || (name !== "kind" && name !== "apiVersion")) {
      yield unknownField(at);
    }
  }
}

export function unknownField(path: string): FieldProblem {
  return { message: `unknown field "${path}"`, isUnknown: true };
}

/** @param owner The type that has the field. */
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

const noQuantity =
  "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'";

function* checkOne(
  value: Json,
  type: string,
  path: string,
  owner: string,
): Generator<FieldProblem> {
  if (value === null || freeForm.has(type)) return;
  if (type === "quantity") {
    if (Number.isNaN(amountOf(value))) yield { message: noQuantity, isUnknown: false };
  } else if (
    jsonTypeOf(value) !== (type.startsWith("[") ? "array" : (jsonTypes[type] ?? "object"))
  ) {
    yield wrongType(value, goName(type), path, owner);
  } else if (type === "bytes") yield* checkBase64(plainText(value));
  else yield* checkFields(value, type, path);
}

function* checkBase64(lines: string): Generator<FieldProblem> {
  const text = lines.replaceAll(/[\r\n]/g, "");
  const stray = text.replace(/==?$/, "").search(/[^A-Za-z0-9+/]/);
  if (stray < 0 && text.length % 4 === 0) return;
  const offset = stray < 0 ? text.length - (text.length % 4) : stray;
  yield { message: `illegal base64 data at input byte ${offset}`, isUnknown: false };
}

/** `core.v1.Container` is `v1.Container`. */
function goName(type: string): string {
  return type === "bytes"
    ? "[]uint8"
    : type
        .replace(/^meta\./, "v1.")
        .split(".")
        .slice(-2)
        .join(".");
}

/** In the words of Go's decoder, which people search the web for. */
function wrongType(value: Json, expected: string, path: string, owner: string): FieldProblem {
  const given = jsonTypeOf(value).replace("boolean", "bool");
  const field = `${owner.split(".").at(-1)}.${path.replaceAll(/\[\d+\]/g, "")}`;
  const message = `json: cannot unmarshal ${given} into Go struct field ${field} of type ${expected}`;
  return { message, isUnknown: false };
}

/** The object without the fields that its type does not have. */
export function knownFields(object: JsonObject, type: string): JsonObject {
  const fields = jsonFieldsOf(type);
  if (fields === undefined) return object;
  const isKnown = (name: string): boolean =>
    fields.has(name) || (isNamedKind(type) && (name === "kind" || name === "apiVersion"));
  const kept = Object.entries(object).flatMap(([name, value]): [string, Json][] => {
    if (value === undefined || !isKnown(name)) return [];
    const field = fields.get(name);
    return [[name, field === undefined ? value : knownValue(value, field)]];
  });
  return Object.fromEntries(kept);
}

function knownValue(value: Json, { type, holds }: Field): Json {
  if (jsonFieldsOf(type) === undefined) return value;
  if (isList(value)) {
    return value.map((item) => (isObject(item) ? knownFields(item, type) : item));
  }
  return isObject(value) && holds === "one" ? knownFields(value, type) : value;
}
