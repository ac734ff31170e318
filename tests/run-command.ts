/** Runs a program to its end, for tests. */

import { execFile } from "node:child_process";

export interface CommandResult {
  /** The exit code; 1 if a signal ended it. */
  readonly code: number;
  /** What it wrote to stdout and stderr. */
  readonly output: string;
}

/**
 * For a program that hangs, and below the tests' own timeout, so that the output is seen. Compilers and installations take a
 * minute of the processor and share it with other tests: a limit near their usual time would measure the machine.
 */
const TIMEOUT_MS = 540_000;

/** Without a shell; rejects if the program can't be started. What takes longer than `timeout` milliseconds is ended. */
export function runCommand(
  file: string,
  args: readonly string[],
  cwd: string,
  environment: NodeJS.ProcessEnv = process.env,
  timeout: number = TIMEOUT_MS,
): Promise<CommandResult> {
  return new Promise((resolve, reject) => {
    const options = { cwd, env: environment, maxBuffer: 64 * 1024 * 1024, timeout };
    execFile(file, args, options, (error, stdout, stderr) => {
      const output = stdout + stderr;
      if (error === null) resolve({ code: 0, output });
      else if (typeof error.code === "string") reject(error);
      else resolve({ code: error.code ?? 1, output });
    });
  });
}
