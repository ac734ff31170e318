/** Limits that keep one request from exhausting the server's stack or memory. */

import { isList, isObject, type Json } from "./json.ts";

/** The largest request body, as in kube-apiserver. */
export const maxRequestBytes: number = 3 * 1024 * 1024;

/** The deepest nesting of objects and lists. Stores refuse deeper manifests too. */
const maxDepth = 128;

/** Thrown for a value that is nested too deeply, or that has a `__proto__` key. */
export class UnsafeValueError extends Error {}

export function tooDeep(): UnsafeValueError {
  return new UnsafeValueError(`nesting is deeper than the limit of ${maxDepth} levels`);
}

/**
 * Assigning to `__proto__` would change a JavaScript object's prototype. No API field has that
 * name.
 */
export function checkKey(key: string): void {
  if (key === "__proto__") throw new UnsafeValueError('"__proto__" is not allowed as a field name');
}

/**
 * Checks that a value is safe for recursive code, and returns its approximate size as JSON.
 *
 * @throws UnsafeValueError
 */
export function checkValue(value: Json | undefined, depth = 1): number {
  if (typeof value === "string") return value.length + 2;
  if (!isList(value) && !isObject(value)) return 1;
  if (depth > maxDepth) throw tooDeep();
  let size = 2;
  if (isList(value)) {
    for (const item of value) size += checkValue(item, depth + 1) + 1;
    return size;
  }
  for (const [key, child] of Object.entries(value)) {
    checkKey(key);
    size += key.length + 4 + checkValue(child, depth + 1);
  }
  return size;
}
