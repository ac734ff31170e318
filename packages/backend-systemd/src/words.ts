/** Quotes arguments for a command line in a unit file, so that the program receives them unchanged. */

import { refuse } from "./manifest.ts";

const needsNoQuotes = /^[\w./:=,@+-]+$/;

/**
 * Quotes the arguments and joins them with spaces. The program's name must be a constant that precedes them, because systemd
 * interprets prefixes such as `-` and `@` in the first word even inside quotes.
 *
 * @throws BackendError `invalid_manifest` if an argument contains NUL or is not well-formed Unicode.
 */
export function commandWords(words: readonly string[]): string {
  const text = words.map((word) => (needsNoQuotes.test(word) ? word : quoted(word))).join(" ");
  if (!text.includes("\0") && text.isWellFormed()) return text;
  return refuse("spec", "has a command with a NUL character or an unpaired surrogate");
}

function quoted(word: string): string {
  const escaped = word
    .replaceAll(/[\\"]/g, String.raw`\$&`)
    // Doubling keeps systemd from expanding specifiers and variables.
    .replaceAll(/[%$]/g, "$&$&")
    .replaceAll(/[\u0001-\u001f\u007f]/g, (character) => {
      return String.raw`\x${character.charCodeAt(0).toString(16).padStart(2, "0")}`;
    });
  return `"${escaped}"`;
}
