/** The example driver programs, and the two commands. */

import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { conformanceBin } from "@engenho/testbed";
import { onTestFinished } from "vitest";
import { type CommandResult, runCommand } from "../run-command.ts";

export const repository = join(import.meta.dirname, "../..");
export const exclusiveExample = join(repository, "packages/conformance/templates/python/driver.py");
export const sharedExample = join(repository, "examples/driver-programs/shared.py");

/**
 * The interpreter itself. A version manager's shim would add a shell script to each of a thousand
 * starts.
 */
export const python = execFileSync("python3", ["-c", "import sys; print(sys.executable)"], {
  encoding: "utf8",
}).trim();

export function temporaryDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), "engenho-programs-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  return directory;
}

export function conformance(cwd: string, ...args: readonly string[]): Promise<CommandResult> {
  const environment = {
    ...process.env,
    CI: undefined,
    XDG_CACHE_HOME: cwd,
  };
  return runCommand(process.execPath, [conformanceBin, ...args], cwd, environment, 1_500_000);
}
