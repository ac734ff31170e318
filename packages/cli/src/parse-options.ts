/** Splits a command's arguments into options and values. */

import { parseArgs } from "node:util";
import { type Command, type Options, type Terminal, UsageError } from "./command.ts";

/**
 * An option that takes one value keeps the last, so that a user can override an alias.
 *
 * @throws UsageError
 */
export function parseOptions(
  args: readonly string[],
  options: Command["options"],
  terminal: Terminal,
): { readonly values: Options; readonly positionals: readonly string[] } {
  try {
    const parsed = parseArgs({ args: [...args], options, allowPositionals: true, tokens: true });
    const values: Options = parsed.values;
    const overridden = new Set<string>();
    for (const token of parsed.tokens) {
      if (token.kind !== "option" || options[token.name]?.multiple === true) continue;
      if (token.value !== undefined && token.value !== values[token.name])
        overridden.add(token.name);
    }
    for (const name of overridden)
      terminal.log(`warning: --${name} is repeated, and only its last value counts`);
    return parsed;
  } catch (error) {
    throw new UsageError((error as Error).message.split(". ")[0], { cause: error });
  }
}
