/** Splits HCL into the pieces that matter, without its comments and layout. */

import { HclText } from "./hcl-text.ts";

const heredocStart = /<<-?[\w-]+/y;
const line = /[^\n]*\n?/y;
const plainText = /[^"\\\n]*/y;
const wordOrCharacter = /[^\s"#<]+|[^]/y;

/**
 * Each string and heredoc is one token, as it is written.
 *
 * @throws BackendError `invalid_manifest` if the body is not UTF-8, or a comment is not closed.
 */
export function hclTokens(body: Uint8Array): string[] {
  const text = new HclText(body);
  const tokens: string[] = [];
  for (text.skipLines(); !text.isAtEnd; text.skipLines()) {
    const start = text.at;
    const marker = text.match(heredocStart).replace(/^<<-?/, "");
    if (marker !== "") while (!text.isAtEnd && text.match(line).trim() !== marker);
    else if (text.startsWith('"')) skipString(text);
    else text.match(wordOrCharacter);
    tokens.push(text.source.slice(start, text.at));
  }
  return tokens;
}

function skipString(text: HclText): void {
  text.at++;
  for (text.match(plainText); text.startsWith("\\"); text.match(plainText)) text.at += 2;
  text.at++;
}
