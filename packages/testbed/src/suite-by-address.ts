/** Runs the `conformance` command on a store's address, as a user does. */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { conformanceBin } from "./run/commands.ts";
import { openWorkspace } from "./run/workspace.ts";

interface AddressRun {
  readonly status: number | null;
  readonly output: string;
  /** The requirements that applied and did not pass, each as `ID status`. Includes SHOULDs. */
  readonly notPassed: readonly string[];
}

interface Results {
  readonly subjects: readonly {
    readonly requirements: readonly { readonly id: string; readonly status: string }[];
  }[];
}

/** The size is that of `--quick`, or the full one in the soak. */
export async function suiteByAddress(
  address: string,
  args: readonly string[] = [],
  environment: NodeJS.ProcessEnv = {},
): Promise<AddressRun> {
  await using workspace = await openWorkspace();
  const { directory } = workspace;
  const size = process.env["SOAK"] === "true" ? ["--full"] : ["--quick", "--no-full"];
  // Other tests use the remaining cores, and make every call to a real server slow.
  const limits = ["--workers", "1", "--timeout", "120"];
  const options = ["--seed", process.env["SEED"] ?? "1", "--report", directory, ...size];
  const child = spawn(process.execPath, [conformanceBin, address, ...options, ...limits, ...args], {
    env: { ...process.env, ...environment, XDG_CACHE_HOME: directory },
  });
  const exited = once(child, "close") as Promise<[number | null]>;
  const output = (await Promise.all([text(child.stdout), text(child.stderr)])).join("");
  const [status] = await exited;
  const json = await readFile(join(directory, "conformance.json"), "utf8");
  const notPassed = (JSON.parse(json) as Results).subjects
    .flatMap(({ requirements }) => requirements)
    .filter((result) => result.status !== "passed")
    .map((result) => `${result.id} ${result.status}`);
  return { status, output, notPassed };
}
