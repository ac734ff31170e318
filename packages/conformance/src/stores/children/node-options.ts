/** The Node options that the suite's child processes start with. */

import { otherRuntime } from "@engenho/sdk/internal";

/** The debugger's port is already in use, and a script would run in place of the child's module. */
const omitted = /^(?:--inspect|--input-type|--eval|--print|-pe?$|-e$)/;

/** This process's options, without those that concern only this process. */
export function childNodeOptions(
  options: readonly string[] = otherRuntime?.options ?? process.execArgv,
): string[] {
  return options.filter((word, index) => {
    const option = word.startsWith("-") ? word : (options[index - 1] ?? "");
    return !omitted.test(option);
  });
}
