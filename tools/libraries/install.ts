/** Installs the client libraries next to their drivers, apart from the workspace. */

import { execFileSync } from "node:child_process";
import { mkdirSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";

export const driversDirectory: string = join(import.meta.dirname, "drivers");

export function installLibraries(): void {
  const scope = join(driversDirectory, "node_modules/@engenho");
  rmSync(scope, { recursive: true, force: true });
  // Each native library ships its binaries, so no install script needs to run.
  const flags = [
    "--ignore-scripts",
    "--no-package-lock",
    "--no-audit",
    "--no-fund",
    "--prefer-offline",
  ];
  execFileSync("npm", ["install", "--prefix", driversDirectory, "--loglevel=error", ...flags], {
    stdio: "inherit",
  });
  mkdirSync(scope);
  for (const name of ["sdk", "conformance"])
    symlinkSync(join(import.meta.dirname, "../../packages", name), join(scope, name), "junction");
}
