/** Runs the command as a process of its own. */

import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { PassThrough } from "node:stream";
import { fileURLToPath } from "node:url";
import { main } from "../../src/cli/main.ts";
import { createTerminal } from "../../src/cli/terminal.ts";

/** How a run of the command ended. */
export interface CommandRun {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

const packageDirectory = fileURLToPath(new URL("../..", import.meta.url));

/** These import private modules, which the built command does not share. */
const needsSource = /fixtures\/(?:ends\.ts|falls-short\.ts|killed\/)/;

/**
 * Runs `conformance` with these arguments in the package's directory, its output in pipes.
 * `onStart` is given its process.
 */
export async function runCommand(
  args: readonly string[],
  environment: Readonly<Record<string, string>> = {},
  onStart: (child: ChildProcess) => void = () => {},
): Promise<CommandRun> {
  const isBuilt = process.env["BUILT"] === "true" && !needsSource.test(args.join(" "));
  const bin = isBuilt ? ["dist/cli/bin.js"] : ["--conditions=@engenho/source", "src/cli/bin.ts"];
  const child = spawn(process.execPath, [...bin, ...args], {
    cwd: packageDirectory,
    env: { ...process.env, CI: "", NODE_OPTIONS: "", ...environment },
  });
  onStart(child);
  const [stdout, stderr, status] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    new Promise<number | null>((resolve, reject) => {
      child.once("error", reject);
      child.once("close", resolve);
    }),
  ]);
  return { status, stdout, stderr };
}

/**
 * Runs the command in this process, which is much faster. Only for commands that load no subject.
 */
export async function runHere(args: readonly string[]): Promise<CommandRun> {
  const output = new PassThrough();
  const stdout = text(output);
  let stderr = "";
  const status = await main(args, createTerminal(output, {}), (line) => (stderr += `${line}\n`));
  output.end();
  return { status, stdout: await stdout, stderr };
}

async function text(stream: NodeJS.ReadableStream): Promise<string> {
  let all = "";
  stream.setEncoding("utf8");
  stream.on("data", (part) => (all += String(part)));
  // A test may close the stream early.
  await once(stream, "close");
  return all;
}
