/** JSON merge patch (RFC 7396). */

import { isObject, type Json, type JsonObject } from "../values/json.ts";

/** Returns the patched value. A null in the patch removes the field. */
export function mergePatch(value: Json | undefined, patch: Json): Json {
  if (!isObject(patch)) return patch;
  const merged: JsonObject = isObject(value) ? { ...value } : {};
  for (const [name, change] of Object.entries(patch)) {
    if (change === null || change === undefined) delete merged[name];
    else merged[name] = mergePatch(merged[name], change);
  }
  return merged;
}
