/** Makes a generated object valid by following the real server's complaints. */

import { type Field, jsonFieldsOf } from "../../../src/schema/schema.ts";
import { isSame, type Json, type JsonObject } from "../../../src/values/json.ts";
import { listAt, textAt } from "../../../src/values/read.ts";
import { holding, withValue } from "./places.ts";
import { leastStructOf, likelyItemOf } from "./valid-objects.ts";

/**
 * Adds the fields that a refusal calls required, and replaces unsupported values. Returns undefined
 * if that changes nothing.
 */
export function repaired(
  object: JsonObject,
  type: string,
  refusal: JsonObject,
): JsonObject | undefined {
  let result = object;
  for (const cause of listAt(refusal, "details", "causes")) {
    const path = fieldsAt(type, textAt(cause, "field") ?? "");
    if (path !== undefined) result = withRemedy(result, path, textAt(cause, "message") ?? "");
  }
  return isSame(result, object) ? undefined : result;
}

function withRemedy(object: JsonObject, path: readonly Field[], message: string): JsonObject {
  const set = (fields: readonly Field[], value?: Json): JsonObject =>
    withValue(object, fields, value, ({ type }) => leastStructOf(type));
  const field = path.at(-1);
  if (field === undefined) return object;
  const members = jsonFieldsOf(field.type);
  const [, supported] = /(?:supported|valid) values: (?:"", )?"([^"]+)"/.exec(message) ?? [];
  if (supported !== undefined && field.type === "string")
    return set(path, holding(field, supported));
  if (members === undefined) {
    const isRequired = message.startsWith("Required value");
    return isRequired ? set(path, holding(field, likelyItemOf(field))) : object;
  }
  // A union needs one of its members.
  const member = members.values().find(({ isPointer, type }) => isPointer && jsonFieldsOf(type));
  if (/must specify/.test(message) && member !== undefined) return set([...path, member]);
  return message.startsWith("Required value") ? set(path) : object;
}

function fieldsAt(rootType: string, path: string): readonly Field[] | undefined {
  const fields: Field[] = [];
  for (const name of path.replaceAll(/\[[^[\]]*\]/g, "").split(".")) {
    const field = jsonFieldsOf(fields.at(-1)?.type ?? rootType)?.get(name);
    if (field === undefined) return undefined;
    fields.push(field);
  }
  return fields;
}
