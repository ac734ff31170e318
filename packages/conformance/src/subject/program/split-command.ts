/** Splits the value of `--exec` into words. */

/**
 * Quotes group words, and a backslash escapes the next character. Nothing is expanded. Undefined if
 * a quote is not closed.
 */
export function splitCommand(text: string): readonly string[] | undefined {
  const words: string[] = [];
  let word: string | undefined;
  for (const [token] of text.matchAll(/\s+|'[^']*'|"(?:\\.|[^"\\])*"|\\.|./gs)) {
    if (token === "'" || token === '"') return undefined;
    if (/^\s/.test(token)) {
      if (word !== undefined) words.push(word);
      word = undefined;
    } else {
      word = (word ?? "") + unquoted(token);
    }
  }
  return word === undefined ? words : [...words, word];
}

function unquoted(token: string): string {
  if (token.startsWith("'")) return token.slice(1, -1);
  if (token.startsWith('"')) return token.slice(1, -1).replaceAll(/\\(["\\])/g, "$1");
  return token.at(-1) ?? "";
}
