/**
 * CEL's string functions as Go has them. The library counts UTF-16 units, and differs at the
 * limits.
 */

import { type CelFunc, celList, celMethod, CelScalar, listType } from "@bufbuild/cel";

const { INT, STRING } = CelScalar;
const STRINGS = listType(STRING);

function outOfRange(index: bigint): Error {
  return new Error(`index out of range: ${index}`);
}

function codePoints(text: string): string[] {
  return Array.from(text);
}

/** The number of UTF-16 units in the first code points of the text. */
function unitsBefore(points: readonly string[], index: bigint): number {
  return points.slice(0, Number(index)).join("").length;
}

/** Converts the result of a search from UTF-16 units to code points. */
function foundAt(text: string, units: number): bigint {
  return units < 0 ? -1n : BigInt(codePoints(text.slice(0, units)).length);
}

function substring(text: string, start: bigint, end?: bigint): string {
  const points = codePoints(text);
  if (end !== undefined && start > end) {
    throw new Error(`invalid substring range. start: ${start}, end: ${end}`);
  }
  for (const index of [start, end ?? start]) {
    if (index < 0n || index > points.length) throw outOfRange(index);
  }
  return points.slice(Number(start), end === undefined ? undefined : Number(end)).join("");
}

function charAt(text: string, index: bigint): string {
  const [first = ""] = substring(text, index);
  return first;
}

function search(
  text: string,
  method: "indexOf" | "lastIndexOf",
  part: string,
  from: bigint,
): bigint {
  if (from < 0n) throw outOfRange(from);
  const points = codePoints(text);
  if (part === "") return from < points.length ? from : BigInt(points.length);
  if (from >= points.length) return -1n;
  return foundAt(text, text[method](part, unitsBefore(points, from)));
}

/** @param limit The number of parts, of which the last has the rest. Negative: no limit. */
function split(text: string, separator: string, limit: bigint): readonly string[] {
  if (limit === 0n) return [];
  const parts = separator === "" ? codePoints(text) : text.split(separator);
  if (limit < 0n || limit >= parts.length) return parts;
  const whole = Number(limit) - 1;
  return [...parts.slice(0, whole), parts.slice(whole).join(separator)];
}

/** @param limit The number of replacements. Negative: no limit. */
function replace(text: string, old: string, replacement: string, limit: bigint): string {
  const parts = old === "" ? ["", ...codePoints(text), ""] : text.split(old);
  if (limit < 0n || limit >= parts.length - 1) return parts.join(replacement);
  const count = Number(limit) + 1;
  return parts.slice(0, count).join(replacement) + old + parts.slice(count).join(old);
}

export const stringFunctions: readonly CelFunc[] = [
  celMethod("charAt", STRING, [INT], STRING, function (index) {
    return charAt(this, index);
  }),
  celMethod("indexOf", STRING, [STRING], INT, function (part) {
    return foundAt(this, this.indexOf(part));
  }),
  celMethod("indexOf", STRING, [STRING, INT], INT, function (part, from) {
    return search(this, "indexOf", part, from);
  }),
  celMethod("lastIndexOf", STRING, [STRING], INT, function (part) {
    return foundAt(this, this.lastIndexOf(part));
  }),
  celMethod("lastIndexOf", STRING, [STRING, INT], INT, function (part, from) {
    return search(this, "lastIndexOf", part, from);
  }),
  celMethod("replace", STRING, [STRING, STRING], STRING, function (old, replacement) {
    return replace(this, old, replacement, -1n);
  }),
  celMethod("replace", STRING, [STRING, STRING, INT], STRING, function (old, replacement, limit) {
    return replace(this, old, replacement, limit);
  }),
  celMethod("split", STRING, [STRING], STRINGS, function (separator) {
    return celList(split(this, separator, -1n));
  }),
  celMethod("split", STRING, [STRING, INT], STRINGS, function (separator, limit) {
    return celList(split(this, separator, limit));
  }),
  celMethod("substring", STRING, [INT], STRING, function (start) {
    return substring(this, start);
  }),
  celMethod("substring", STRING, [INT, INT], STRING, function (start, end) {
    return substring(this, start, end);
  }),
];
