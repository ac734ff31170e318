/** Runs a program to completion and collects its output. */

import { spawn, type SpawnOptions } from "node:child_process";

/** The result of running a program. */
export interface ProgramResult {
  /** The exit code. Null if a signal killed it, and undefined if it could not be started. */
  readonly code: number | null | undefined;
  /** Its standard output. */
  readonly output: string;
  /** Its standard error, or the reason why it could not be started. */
  readonly complaint: string;
}

/** Never rejects. The caller decides whether a non-zero exit code is a failure. */
export function runProgram(
  file: string,
  args: readonly string[],
  options: SpawnOptions & { readonly timeoutMs?: number } = {},
): Promise<ProgramResult> {
  const { timeoutMs = 30_000, ...rest } = options;
  return new Promise((resolve) => {
    const child = spawn(file, args, { stdio: ["ignore", "pipe", "pipe"], ...rest });
    // Node's `timeout` option would keep this process alive for the whole timeout if the program
    // cannot be started.
    const timer = setTimeout(() => child.kill("SIGKILL"), timeoutMs);
    const end = (result: ProgramResult): void => {
      clearTimeout(timer);
      resolve(result);
    };
    let output = "";
    let complaint = "";
    child.stdout?.setEncoding("utf8").on("data", (text: string) => (output += text));
    child.stderr?.setEncoding("utf8").on("data", (text: string) => (complaint += text));
    child.once("error", (error) => end({ code: undefined, output, complaint: error.message }));
    child.once("close", (code) => end({ code, output, complaint }));
  });
}

/**
 * Returns the program's standard output. If it fails, throws an Error with the last line of its
 * standard error.
 */
export async function mustRun(
  file: string,
  args: readonly string[],
  options: SpawnOptions & { readonly timeoutMs?: number } = {},
): Promise<string> {
  const { code, output, complaint } = await runProgram(file, args, options);
  if (code === 0) return output;
  throw new Error(`${file} ${args.join(" ")} failed: ${lastLine(complaint)}`);
}

/** The last non-empty line, which is where programs usually print the cause of a failure. */
export function lastLine(text: string): string {
  return text.trim().split("\n").at(-1) ?? "";
}
