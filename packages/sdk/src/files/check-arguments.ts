/** Runtime argument checks, for callers that do not use TypeScript. */

import { isBytes } from "../contract/is-bytes.ts";

/** @throws TypeError naming the argument. */
export function checkBytes(what: string, bytes: unknown): asserts bytes is Uint8Array {
  if (!isBytes(bytes)) wrong(what, "a Uint8Array", bytes);
}

/** @throws TypeError naming the argument. */
export function checkPath(path: unknown): asserts path is string {
  if (typeof path !== "string" || path === "") wrong("path", "a non-empty string", path);
}

/** @throws TypeError naming the argument. */
export function checkMode(mode: unknown): asserts mode is number | undefined {
  if (mode === undefined) return;
  const isMode = Number.isInteger(mode) && Number(mode) >= 0 && Number(mode) <= 0o777;
  if (!isMode) wrong("mode", "permissions such as 0o640", mode);
}

/** @throws TypeError naming the argument, the expected type and the actual type. */
export function wrong(what: string, wanted: string, value: unknown): never {
  const found = value === null ? "null" : value === "" ? '""' : typeof value;
  throw new TypeError(`${what} must be ${wanted}, not ${found}`);
}
