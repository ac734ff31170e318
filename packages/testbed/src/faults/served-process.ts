/** `engenho serve` as a process of its own. */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

const command = join(import.meta.dirname, "../../../cli/src/bin.ts");

/** How to run the command. */
export interface ServeOptions {
  /** More arguments, such as `["--backend", "redis=./plugin.ts"]`. */
  readonly flags?: readonly string[];
  /** Added to this process's variables. */
  readonly environment?: NodeJS.ProcessEnv;
  /** The command's entry point. Default: the one in this repository. */
  readonly bin?: string;
}

/** A running server. */
export interface ServedProcess {
  readonly url: string;
  /** What it has written to stderr so far. */
  output(): string;
  /** Sends SIGKILL, and removes the server's temporary files. Idempotent. */
  kill(): Promise<void>;
}

/**
 * Serves the address on a free port.
 * @throws Error With the server's output, if it does not start.
 */
export async function startServing(
  address: string,
  { flags = [], environment, bin = command }: ServeOptions,
): Promise<ServedProcess> {
  const directory = await mkdtemp(join(tmpdir(), "engenho-served-"));
  const args = ["--conditions=@engenho/source", bin, "serve", address, "--port=0", ...flags];
  const child = spawn(process.execPath, args, {
    env: { ...process.env, ...environment, TMPDIR: directory },
    stdio: ["ignore", "ignore", "pipe"],
  });
  const exited = once(child, "close");
  const kill = async (): Promise<void> => {
    child.kill("SIGKILL");
    await exited;
    await rm(directory, { recursive: true, force: true });
  };
  let output = "";
  const announced = new Promise<string>((resolve) => {
    child.stderr.setEncoding("utf8").on("data", (text: string) => {
      output += text;
      const [, url] = / is at (\S+),/.exec(output) ?? [];
      if (url !== undefined) resolve(url);
    });
  });
  const url = await Promise.race([announced, exited]);
  if (typeof url === "string") return { url, output: () => output, kill };
  await kill();
  throw new Error(`engenho serve did not start: ${output}`);
}
