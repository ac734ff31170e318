/** Runs a program to completion, for tests. */

import { execFile } from "node:child_process";

export interface CommandResult {
  /** The exit code; 1 if a signal ended it. */
  readonly code: number;
  /** What it wrote to stdout and stderr. */
  readonly output: string;
}

/**
 * Only for programs that hang. It is below the tests' own timeout, so that the output is shown. A
 * limit near the usual duration of a compile or an install would fail on a busy machine.
 */
const TIMEOUT_MS = 540_000;

/**
 * Does not use a shell. Rejects if the program cannot be started, and kills it after `timeout`
 * milliseconds.
 */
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
