/** Splits a command's arguments into options and values. */

import { parseArgs } from "node:util";
import { type Command, type Options, UsageError } from "./command.ts";

/** @throws UsageError, also if an option that takes one value is given two different ones. */
export function parseOptions(
  args: readonly string[],
  options: Command["options"],
): { readonly values: Options; readonly positionals: readonly string[] } {
  try {
    const parsed = parseArgs({ args: [...args], options, allowPositionals: true, tokens: true });
    const values: Options = parsed.values;
    // By itself, parseArgs keeps the last value and drops the others.
    for (const token of parsed.tokens) {
      if (token.kind !== "option" || token.value === undefined) continue;
      if (options[token.name]?.multiple !== true && token.value !== values[token.name])
        throw new Error(`--${token.name} is given twice with different values: give it once`);
    }
    return parsed;
  } catch (error) {
    throw new UsageError((error as Error).message.split(". ")[0], { cause: error });
  }
}
