/** Reads plain and quoted scalars, folding their line breaks. */

import { type Cursor, endsIndicator, isBlank, isBreak, tabIndents } from "./cursor.ts";
import { escapedCharacter } from "./escapes.ts";

/** A lookup table: 1 for characters that can end a plain scalar. */
const mayEnd = new Uint8Array(128);
for (const character of " \t\n\0:#,?[]{}") mayEnd[character.charCodeAt(0)] = 1;

/** Reads a plain (unquoted) scalar. Continuation lines must be indented more than `indent`. */
export function plainText(cursor: Cursor, indent: number): string {
  const { isInFlow } = cursor;
  let result = "";
  let separator = "";
  for (;;) {
    const line = plainLine(cursor, isInFlow);
    if (line === "") return result;
    result = result === "" ? line : result + separator + line;
    cursor.mayBegin = false;
    if (!isBreak(cursor.character)) return result;
    separator = foldLineBreak(cursor, indent);
    cursor.mayBegin = !isInFlow;
    if ((!isInFlow && cursor.column <= indent) || cursor.isDocumentMark()) return result;
  }
}

/** Reads the part of a plain scalar on the current line, without trailing white space. */
function plainLine(cursor: Cursor, isInFlow: boolean): string {
  const { text, at: start } = cursor;
  let end = start;
  for (let at = start; ; at++) {
    const code = text.charCodeAt(at);
    if (code < 128 ? mayEnd[code] === 1 : code === 0x2028 || code === 0x2029) {
      const character = text.charAt(at);
      if (isBlank(character)) continue;
      let isEnd = isInFlow || endsIndicator(character);
      if (character === ":") isEnd = endsIndicator(text.charAt(at + 1));
      else if (character === "#") isEnd = at > end || at === start;
      if (isEnd) {
        cursor.at = at;
        return text.slice(start, end);
      }
    }
    end = at + 1;
  }
}

const singleQuoteStop = /['\n\0\u2028\u2029]/g;
const doubleQuoteStop = /["\\\n\0\u2028\u2029]/g;

/** Reads the single- or double-quoted scalar at the cursor. */
export function quotedText(cursor: Cursor): string {
  const { text, at: start, character: quote } = cursor;
  const stop = quote === "'" ? singleQuoteStop : doubleQuoteStop;
  let result = "";
  cursor.mayBegin = false;
  cursor.at++;
  for (;;) {
    if (cursor.isDocumentMark()) cursor.fail("a document marker is not allowed inside quotes");
    const from = cursor.at;
    stop.lastIndex = from;
    stop.test(text);
    cursor.at = stop.lastIndex - 1;
    const found = cursor.character;
    if (found === "\0") cursor.fail("this quote is not closed", start);
    if (isBreak(found)) {
      let end = cursor.at;
      while (end > from && isBlank(text.charAt(end - 1))) end--;
      result += text.slice(from, end) + foldLineBreak(cursor, -1);
      continue;
    }
    result += text.slice(from, cursor.at);
    cursor.at++;
    if (found === "\\" && isBreak(cursor.character)) {
      cursor.at++;
      result += blankLines(cursor, -1);
    } else if (found === "\\") {
      result += escapedCharacter(cursor);
    } else if (quote === "'" && cursor.character === "'") {
      cursor.at++;
      result += "'";
    } else {
      return result;
    }
  }
}

/** Consumes a line break and any blank lines. Returns the text that they fold into. */
function foldLineBreak(cursor: Cursor, indent: number): string {
  const first = cursor.character;
  cursor.at++;
  const more = blankLines(cursor, indent);
  if (first !== "\n") return first + more;
  return more === "" ? " " : more;
}

/**
 * Skips blank lines and leading white space, and returns the line breaks. Rejects tabs up to column
 * `indent`.
 */
function blankLines(cursor: Cursor, indent: number): string {
  const { text } = cursor;
  let breaks = "";
  cursor.lineStart = cursor.at;
  for (let { at } = cursor; ; at++) {
    const character = text.charAt(at);
    if (isBreak(character)) {
      breaks += character;
      cursor.lineStart = at + 1;
    } else if (!isBlank(character)) {
      cursor.at = at;
      return breaks;
    } else if (character === "\t" && at - cursor.lineStart <= indent) {
      cursor.fail(tabIndents, at);
    }
  }
}
