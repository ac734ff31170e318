/**
 * Checks an object of a custom kind by its schema: types, required fields, enums and bounds. Patterns are left out: they are
 * written for Go, and JavaScript reads some differently and takes exponential time for others.
 */

import type { InvalidField } from "../http/api-error.ts";
import { fieldSchema } from "../schema/custom-schema.ts";
import { isList, isObject, isSame, type Json, jsonTypeOf, plainText } from "../values/json.ts";
import { at, listAt, textAt } from "../values/read.ts";
import { invalidValue, required, unsupported } from "./problems.ts";

/** @param before What is there. A value that stays as it was is accepted, also if the schema has become stricter since. */
export function checkCustom(
  value: Json | undefined,
  before: Json | undefined,
  schema: Json | undefined,
  path = "",
): readonly InvalidField[] {
  if (value === undefined || value === null || !isObject(schema) || isSame(value, before))
    return [];
  const type = textAt(schema, "type");
  const isInteger = jsonTypeOf(value) === "number" && Number.isInteger(Number(plainText(value)));
  const actual = isInteger ? "integer" : jsonTypeOf(value);
  if (type !== undefined && type !== actual && type !== jsonTypeOf(value)) {
    return [invalidValue(path, actual, `${path} in body must be of type ${type}: "${actual}"`)];
  }
  if (isList(value)) {
    return value.flatMap((item, index) =>
      checkCustom(item, undefined, schema["items"], `${path}[${index}]`),
    );
  }
  if (!isObject(value)) return checkScalar(value, schema, path);
  const pathOf = (name: string): string => (path === "" ? name : `${path}.${name}`);
  const missing = listAt(schema, "required")
    .map(plainText)
    // A null is not kept, so it cannot be told from a missing field.
    .filter(
      (name) => at(value, name) === undefined && at(fieldSchema(schema, name), "nullable") !== true,
    );
  return [
    ...Object.entries(value).flatMap(([name, child]) =>
      checkCustom(child, at(before, name), fieldSchema(schema, name), pathOf(name)),
    ),
    ...missing.map((name) => required(pathOf(name))),
  ];
}

function checkScalar(value: Json, schema: Json, path: string): readonly InvalidField[] {
  const allowed = listAt(schema, "enum");
  if (allowed.length > 0 && !allowed.some((one) => isSame(one, value))) {
    return [unsupported(path, value, allowed.map(plainText))];
  }
  if (typeof value !== "number") return [];
  const [minimum, maximum] = [at(schema, "minimum"), at(schema, "maximum")];
  const beyond = (side: string, bound: number): readonly InvalidField[] => [
    invalidValue(path, value, `${path} in body should be ${side} than or equal to ${bound}`),
  ];
  if (typeof minimum === "number" && value < minimum) return beyond("greater", minimum);
  return typeof maximum === "number" && value > maximum ? beyond("less", maximum) : [];
}
