/**
 * Reports a result of an author's code that the SDK cannot use. Plugins often run without a type
 * check. A result is checked where it is used, and only for what that use needs, so that a driver
 * is not refused for a value that nothing reads.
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
