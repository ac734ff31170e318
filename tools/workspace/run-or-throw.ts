/** Runs a program that has to succeed. */

import { execFile } from "node:child_process";
import { withoutShell } from "../run/without-shell.ts";

/** Only for programs that hang. */
const TIMEOUT_MS = 300_000;

/** Returns the program's stdout, or rejects with all of its output. Does not use a shell. */
export function runOrThrow(
  file: string,
  args: readonly string[],
  cwd: string,
  environment: NodeJS.ProcessEnv = process.env,
): Promise<string> {
  return new Promise((resolve, reject) => {
    const options = { cwd, env: environment, maxBuffer: 64 * 1024 * 1024, timeout: TIMEOUT_MS };
    const [program = "", ...words] = withoutShell([file, ...args]);
    execFile(program, words, options, (error, stdout, stderr) => {
      if (error === null) resolve(stdout);
      else reject(new Error(`${file} ${args.join(" ")} failed:\n${stdout}${stderr}`));
    });
  });
}
