/** Reads block scalars: literal (`|`) and folded (`>`). */

import { type Cursor, isBlank, isBreak, lineEnd, tabIndents } from "./cursor.ts";

/**
 * The header: optional indentation and chomping indicators in either order, then only a comment.
 */
const headerPattern = /[|>](?:([-+])([1-9])?|([1-9])([-+])?)?[ \t]*(?=[#\n\0\u2028\u2029])/y;

/** Reads the block scalar at the cursor. Its lines must be indented more than `indent`. */
export function blockText(cursor: Cursor, indent: number): string {
  const { text } = cursor;
  const isFolded = cursor.character === ">";
  const header = cursor.take(headerPattern);
  if (header === null)
    cursor.fail(
      "| and > may be followed only by a digit, + or -, and a comment; if this is a string, put it in quotes",
    );
  const chomping = header[1] ?? header[4];
  const digit = header[2] ?? header[3];
  cursor.at = lineEnd(text, cursor.at);
  takeBreak(cursor);

  const width =
    digit === undefined ? findWidth(cursor, indent) : Math.max(indent, 0) + Number(digit);
  let breaks = blankLines(cursor, width);
  let result = "";
  let lastBreak = "";
  let wasIndented = false;
  while (cursor.column === width && cursor.character !== "\0") {
    const isIndented = isBlank(cursor.character);
    const isJoined = isFolded && lastBreak === "\n" && !wasIndented && !isIndented;
    if (!isJoined) result += lastBreak;
    else if (breaks === "") result += " ";
    wasIndented = isIndented;
    const start = cursor.at;
    cursor.at = lineEnd(text, start);
    result += breaks + text.slice(start, cursor.at);
    lastBreak = takeBreak(cursor);
    breaks = blankLines(cursor, width);
  }
  cursor.mayBegin = true;
  if (chomping === "-") return result;
  return chomping === "+" ? result + lastBreak + breaks : result + lastBreak;
}

/** Consumes and returns a line break, or returns an empty string if there is none. */
function takeBreak(cursor: Cursor): string {
  const found = cursor.character;
  if (!isBreak(found)) return "";
  cursor.lineStart = ++cursor.at;
  return found;
}

/**
 * Detects the indentation: that of the first non-blank line, or of a longer blank line before it.
 */
function findWidth(cursor: Cursor, indent: number): number {
  let width = Math.max(indent + 1, 1);
  let lineStart = cursor.at;
  for (let { at } = cursor; ; at++) {
    const character = cursor.text.charAt(at);
    if (character === "\t") cursor.fail(tabIndents, at);
    if (character === " ") width = Math.max(width, at + 1 - lineStart);
    else if (isBreak(character)) lineStart = at + 1;
    else return width;
  }
}

/**
 * Skips blank lines and the indentation of the next line. Returns the line breaks that it skipped.
 */
function blankLines(cursor: Cursor, width: number): string {
  let breaks = "";
  for (;;) {
    while (cursor.character === " " && cursor.column < width) cursor.at++;
    if (cursor.character === "\t" && cursor.column < width) cursor.fail(tabIndents);
    const found = takeBreak(cursor);
    if (found === "") return breaks;
    breaks += found;
  }
}
