/** Escape sequences in double-quoted strings. */

import type { Cursor } from "./cursor.ts";

const simpleEscapes: ReadonlyMap<string, string> = new Map([
  ["0", "\0"],
  ["a", "\u0007"],
  ["b", "\b"],
  ["t", "\t"],
  ["\t", "\t"],
  ["n", "\n"],
  ["v", "\v"],
  ["f", "\f"],
  ["r", "\r"],
  ["e", "\u001b"],
  [" ", " "],
  ['"', '"'],
  ["'", "'"],
  ["\\", "\\"],
  ["N", "\u0085"],
  ["_", "\u00a0"],
  ["L", "\u2028"],
  ["P", "\u2029"],
]);
const hexadecimal = /x[\da-fA-F]{2}|u[\da-fA-F]{4}|U[\da-fA-F]{8}/y;

/** Reads an escape sequence. The cursor is just after the backslash. */
export function escapedCharacter(cursor: Cursor): string {
  const simple = simpleEscapes.get(cursor.character);
  if (simple !== undefined) {
    cursor.at++;
    return simple;
  }
  const backslash = cursor.at - 1;
  const code = Number.parseInt(cursor.take(hexadecimal)?.[0].slice(1) ?? "", 16);
  // Like Kubernetes, reject escaped surrogates, including JSON-style surrogate pairs.
  if (code <= 0x10_ffff && (code < 0xd800 || code > 0xdfff)) return String.fromCodePoint(code);
  return cursor.fail("invalid escape sequence; write a literal backslash twice", backslash);
}
