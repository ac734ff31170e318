/** Finds the Vault and Consul tokens of a job in Nomad's JSON. */

import type { TextEdit } from "./text-edit.ts";

const stringsAndPunctuation = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]:,]/g;

/** Nomad ignores the case of a field's name. */
const tokenField = /^(?:Vault|Consul)Token$/iu;

/**
 * The edits that blank them. Only the job's own fields count, and not a key of the same name in
 * `Meta` or `Env`.
 *
 * @throws SyntaxError For an invalid string.
 */
export function jsonTokens(text: string): readonly TextEdit[] {
  const tokens: TextEdit[] = [];
  /** The current key of each open object. An open list has an empty one. */
  const path: string[] = [];
  let previous = "";
  for (const { 0: part, index: at } of text.matchAll(stringsAndPunctuation)) {
    if (part === "{" || part === "[") path.push("");
    else if (part === "}" || part === "]") path.pop();
    else if (part === ":") path[path.length - 1] = JSON.parse(previous) as string;
    else if (previous === ":" && part !== "," && isTokenPath(path))
      tokens.push({ start: at, end: at + part.length, text: '""' });
    previous = part;
  }
  return tokens;
}

/** The job may be inside `{"Job": …}`, or not. */
function isTokenPath(path: readonly string[]): boolean {
  const isInJob = path.length === 1 || (path.length === 2 && path[0] === "Job");
  return isInJob && tokenField.test(path.at(-1) ?? "");
}
