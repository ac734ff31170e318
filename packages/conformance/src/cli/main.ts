/** The command's entry point: picks a subcommand or a run, and turns errors into one line. */

import { UsageError, protectArguments } from "@engenho/sdk/internal";
import { kitVersion } from "../run/kit-version.ts";
import { requirements } from "../requirements/index.ts";
import { CannotRunError } from "../subject/cannot-run-error.ts";
import { errorDetails } from "../subject/error-line.ts";
import { ImportError } from "../subject/load-subject.ts";
import { safeLines, safeText } from "../subject/safe-text.ts";
import { selectRequirements } from "../run/select-requirements.ts";
import { listLines } from "./list/list-lines.ts";
import { type Arguments, helpText, parseArguments } from "./parse-arguments.ts";
import { run } from "./run.ts";
import { RunOutput } from "./run-output.ts";
import type { ExitStatus, Subcommand } from "./subcommand.ts";
import { subcommands } from "./subcommands.ts";
import type { Terminal } from "./terminal.ts";

/**
 * Runs the command and returns its exit status. Results go to the terminal, errors to `printError`.
 */
export async function main(
  args: readonly string[],
  terminal: Terminal,
  printError: (line: string) => void,
  output: RunOutput = new RunOutput(terminal, printError),
): Promise<number> {
  protectArguments(args);
  const subcommand = subcommands.find(({ name }) => name === args[0]);
  try {
    if (subcommand !== undefined) return await subcommand.run(args.slice(1), terminal, output);
    const parsed = parseArguments(args);
    return parsed.print === undefined
      ? await run(parsed, terminal, output)
      : print(parsed, terminal);
  } catch (error) {
    output.fail(error);
    const status = output.finish();
    if (error instanceof UsageError) {
      printError(`conformance: ${safeText(error.message)} (see ${helpCommand(subcommand)})`);
    } else if (error instanceof CannotRunError) {
      const more = error instanceof ImportError ? " (--verbose shows where)" : "";
      printError(`conformance: cannot run: ${safeText(error.message)}${more}`);
    } else {
      throw error;
    }
    if (args.includes("--verbose") && error.cause !== undefined) {
      printError(safeLines(errorDetails(error.cause)));
    }
    return status;
  }
}

function helpCommand(subcommand: Subcommand | undefined): string {
  return subcommand === undefined ? "conformance --help" : `conformance ${subcommand.name} --help`;
}

function print(parsed: Arguments, terminal: Terminal): ExitStatus {
  if (parsed.print === "help") terminal.line(helpText);
  else if (parsed.print === "version") terminal.line(kitVersion());
  else for (const line of listLines(selectRequirements(requirements, parsed))) terminal.line(line);
  return 0;
}
