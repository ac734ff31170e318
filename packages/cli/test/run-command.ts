/** Runs the command in a process of its own. */

import { execFile } from "node:child_process";
import { engenhoBin } from "@engenho/testbed";

interface RunOptions {
  readonly cwd?: string;
  readonly environment?: NodeJS.ProcessEnv;
  /** Passes the arguments to Node instead of the command. */
  readonly bare?: boolean;
}

export function runCommand(
  args: readonly string[],
  { cwd = import.meta.dirname, environment, bare }: RunOptions = {},
): Promise<{ readonly status: unknown; readonly output: string }> {
  const program = bare ? [] : [engenhoBin];
  const env = { ...process.env, ...environment };
  return new Promise((resolve) => {
    execFile(process.execPath, [...program, ...args], { cwd, env }, (error, stdout, stderr) =>
      resolve({ status: error?.code ?? 0, output: stdout + stderr }),
    );
  });
}
