/**
 * Builds field errors with kube-apiserver's wording, which people search for and programs match.
 */

import type { InvalidField } from "../http/api-error.ts";
import { canonicalJson, isSame, type Json, type JsonObject, plainText } from "../values/json.ts";
import { at, numberAt, textAt } from "../values/read.ts";

export type Problems = Generator<InvalidField>;

export interface Validation {
  /** Any problem refuses the write. */
  readonly problems: readonly InvalidField[];
  readonly warnings: readonly string[];
}

export function required(field: string, detail = ""): InvalidField {
  const message = `Required value${detail === "" ? "" : `: ${detail}`}`;
  return { field, reason: "FieldValueRequired", message };
}

export function invalidValue(field: string, value: Json, detail: string): InvalidField {
  const message = `Invalid value: ${canonicalJson(value)}: ${detail}`;
  return { field, reason: "FieldValueInvalid", message };
}

export function tooLong(field: string, maxBytes: number): InvalidField {
  const message = `Too long: may not be more than ${maxBytes} byte${maxBytes === 1 ? "" : "s"}`;
  return { field, reason: "FieldValueTooLong", message };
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

/** Checks an object with its defaults. `before` is the object that it replaces. */
export type Check = (object: JsonObject, before: JsonObject | undefined) => readonly InvalidField[];

/** Checks that a field is either absent or has one of the supported values. */
export function checkOneOf(
  field: string,
  value: Json | undefined,
  supported: readonly string[],
): readonly InvalidField[] {
  return value === undefined || supported.includes(plainText(value))
    ? []
    : [unsupported(field, value, supported)];
}

/** @param path A dotted path such as `spec.selector`. */
export function checkRequired(
  object: Json,
  path: string,
  detail?: string,
): readonly InvalidField[] {
  return (at(object, ...path.split(".")) ?? "") === "" ? [required(path, detail)] : [];
}

/** @param path A dotted path such as `spec.selector`. */
export function checkImmutable(
  object: JsonObject,
  before: JsonObject | undefined,
  path: string,
): readonly InvalidField[] {
  const value = at(object, ...path.split("."));
  const old = at(before, ...path.split("."));
  return before === undefined || isSame(value, old)
    ? []
    : [invalidValue(path, value ?? null, "field is immutable")];
}

/** Checks that no two items of a list have the same text in this field. */
export function* checkUnique(
  items: readonly Json[],
  listPath: string,
  field: string,
): Generator<InvalidField> {
  const seen = new Set<string>();
  for (const [index, item] of items.entries()) {
    const text = textAt(item, field);
    if (text === undefined) continue;
    if (seen.has(text)) yield duplicate(`${listPath}[${index}].${field}`, text);
    seen.add(text);
  }
}

/** @param path The path of `parent`. */
export function checkNotNegative(
  parent: Json | undefined,
  path: string,
  fields: readonly string[],
): readonly InvalidField[] {
  const detail = "must be greater than or equal to 0";
  return fields
    .filter((field) => numberAt(parent, field) < 0)
    .map((field) => invalidValue(`${path}.${field}`, numberAt(parent, field), detail));
}
