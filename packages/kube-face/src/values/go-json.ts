/** Go's JSON escapes more characters than JavaScript's. */

import { isList, isObject, type Json, mapValues } from "./json.ts";

const escaped = /[<>&\u2028\u2029]/g;

/** Returns an equal value whose strings are serialized exactly as Go would. */
export function withGoEscapes(value: Json): Json {
  if (isList(value)) return value.map(withGoEscapes);
  if (isObject(value)) return mapValues(value, withGoEscapes);
  if (typeof value !== "string" || value.search(escaped) < 0) return value;
  const text = JSON.stringify(value).replaceAll(
    escaped,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
  return JSON.rawJSON(text);
}
