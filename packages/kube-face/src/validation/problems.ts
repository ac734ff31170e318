/** Says what is wrong with a field in the words of a kube-apiserver, which people and programs look for. */

import type { InvalidField } from "../http/api-error.ts";
import { isObject, isSame, type Json, type JsonObject, plainText } from "../values/json.ts";
import { at } from "../values/read.ts";

export function required(field: string, detail = ""): InvalidField {
  const message = `Required value${detail === "" ? "" : `: ${detail}`}`;
  return { field, reason: "FieldValueRequired", message };
}

export function invalidValue(field: string, value: Json, detail: string): InvalidField {
  const message = `Invalid value: ${sorted(value)}: ${detail}`;
  return { field, reason: "FieldValueInvalid", message };
}

/** As JSON, with the fields of objects in order. */
function sorted(value: Json): string {
  return JSON.stringify(value, (_, part: Json) =>
    isObject(part)
      ? Object.fromEntries(Object.entries(part).toSorted(([a], [b]) => (a < b ? -1 : 1)))
      : part,
  );
}

export function unsupported(
  field: string,
  value: Json,
  supported: readonly string[],
): InvalidField {
  const all = supported.map((one) => JSON.stringify(one)).join(", ");
  const message = `Unsupported value: ${JSON.stringify(value)}: supported values: ${all}`;
  return { field, reason: "FieldValueNotSupported", message };
}

export function duplicate(field: string, value: Json): InvalidField {
  const message = `Duplicate value: ${JSON.stringify(value)}`;
  return { field, reason: "FieldValueDuplicate", message };
}

export function forbiddenField(field: string, detail: string): InvalidField {
  return { field, reason: "FieldValueForbidden", message: `Forbidden: ${detail}` };
}

/** Checks an object, with its defaults, that replaces `before`. */
export type Check = (object: JsonObject, before: JsonObject | undefined) => readonly InvalidField[];

/** For a field that is missing or has one of some values. */
export function checkOneOf(
  field: string,
  value: Json | undefined,
  supported: readonly string[],
): readonly InvalidField[] {
  return value === undefined || supported.includes(plainText(value))
    ? []
    : [unsupported(field, value, supported)];
}

/** @param path With dots between its steps. */
export function checkRequired(
  object: Json,
  path: string,
  detail?: string,
): readonly InvalidField[] {
  return at(object, ...path.split(".")) === undefined ? [required(path, detail)] : [];
}

/** @param path With dots between its steps. */
export function checkImmutable(
  object: JsonObject,
  before: JsonObject | undefined,
  path: string,
): readonly InvalidField[] {
  const [value, old] = [object, before].map((one) => at(one, ...path.split(".")));
  return before === undefined || isSame(value, old)
    ? []
    : [invalidValue(path, value ?? null, "field is immutable")];
}
