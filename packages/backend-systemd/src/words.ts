/** Texts as words of a command line in a unit file, which reach the program as they are. */

import { refuse } from "./manifest.ts";

/**
 * The words with a blank between them. The program is to stand before them as a constant: there, signs count even in quotes.
 *
 * @throws BackendError `invalid_manifest` for NUL, which no argument can have.
 */
export function commandWords(words: readonly string[]): string {
  const text = words.map((word) => (/^[\w./:=,@+-]+$/.test(word) ? word : quoted(word))).join(" ");
  if (!text.includes("\0") && text.isWellFormed()) return text;
  return refuse("spec", "has NUL or half a character in a command");
}

function quoted(word: string): string {
  const escaped = word
    .replaceAll(/[\\"]/g, String.raw`\$&`)
    // Specifiers and variables.
    .replaceAll(/[%$]/g, "$&$&")
    .replaceAll(/[\u0001-\u001f\u007f]/g, (sign) => {
      return String.raw`\x${sign.charCodeAt(0).toString(16).padStart(2, "0")}`;
    });
  return `"${escaped}"`;
}
