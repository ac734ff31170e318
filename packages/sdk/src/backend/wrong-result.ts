/**
 * Reports a result of an author's code that the SDK cannot use. Plugins often run without a type
 * check. A result is checked where it is used, and only for what that use needs, because released
 * drivers may return more loosely than their types allow.
 */

import { BackendError } from "../contract/index.ts";

/** The outcome is `unknown`, because the call or an earlier step may have written. */
export function wrongResult(member: string, shape: string, found: unknown): BackendError {
  return new BackendError("internal", `${member} must return ${shape}, not ${typeName(found)}`);
}

/** Names a value's type, and never its content, which may be a secret. */
export function typeName(value: unknown): string {
  if (value === undefined || value === null) return String(value);
  const tag = Object.prototype.toString.call(value).slice("[object ".length, -1);
  const name = typeof value === "object" && tag !== "Object" ? tag : typeof value;
  return `${/^[aeio]/i.test(name) ? "an" : "a"} ${name}`;
}

/** Whether `for await` accepts the value. */
export function canIterate(value: unknown): boolean {
  return Symbol.iterator in Object(value) || Symbol.asyncIterator in Object(value);
}

/** Returns the items of any iterable. @throws BackendError unless each has the given field. */
export function listWith<T>(
  field: keyof T & string,
  list: Iterable<T>,
  member: string,
  shape: string,
): T[] {
  if (!(Symbol.iterator in Object(list))) throw wrongResult(member, shape, list);
  const items = [...list];
  if (items.every((item) => (item?.[field] ?? null) !== null)) return items;
  throw new BackendError("internal", `${member} must return ${shape}, but an item has no ${field}`);
}
