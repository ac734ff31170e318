/** Runs `engenho-fs` with injected arguments and output, so that tests can call it in process. */

import { BackendError } from "@engenho/sdk";
import { UsageError, visible } from "@engenho/sdk/internal";
import type { CommandResult, ExitStatus } from "./command.ts";
import { layOut, type Paint } from "./layout-lines.ts";
import { packageVersion } from "./package-version.ts";
import { helpText, parseArguments } from "./parse-arguments.ts";

/** Where the command writes its output. */
export interface Output {
  readonly print: (line: string) => void;
  readonly printError: (line: string) => void;
  readonly paint: Paint;
}

/**
 * Error codes that mean the check failed (exit status 1). Any other code means it could not be run
 * (2).
 */
const checkFailedCodes: ReadonlySet<string> = new Set([
  "unsupported",
  "profile_invalid",
  "profile_mismatch",
]);

/** Runs the command and returns its exit status. */
export async function main(args: readonly string[], output: Output): Promise<ExitStatus> {
  let isJson = false;
  try {
    const parsed = parseArguments(args);
    if (parsed === "help" || parsed === "version") {
      output.print(parsed === "help" ? helpText : packageVersion());
      return 0;
    }
    isJson = parsed.isJson;
    const result = await parsed.command.run(parsed.request);
    printResult(result, isJson, output);
    return result.status;
  } catch (error) {
    return explain(error, isJson, output);
  }
}

function printResult(
  { lines, data }: CommandResult,
  isJson: boolean,
  { print, paint }: Output,
): void {
  if (isJson) print(JSON.stringify(data, null, 2));
  else for (const line of layOut(lines, paint)) print(line);
}

function explain(error: unknown, isJson: boolean, { print, printError }: Output): ExitStatus {
  if (error instanceof UsageError) {
    printError(`engenho-fs: ${visible(error.message)} (see engenho-fs --help)`);
    return 2;
  }
  if (!BackendError.is(error)) {
    printError(`engenho-fs: ${visible(error instanceof Error ? error.message : String(error))}`);
    return 2;
  }
  const { code, reason } = error;
  if (isJson) print(JSON.stringify({ error: { code, reason } }, null, 2));
  printError(`engenho-fs: ${visible(reason)}`);
  return checkFailedCodes.has(code) ? 1 : 2;
}
