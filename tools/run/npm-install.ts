/** Installs packages with the user's npm, apart from the workspace. */

import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { withoutShell } from "./without-shell.ts";

/**
 * Installs in a temporary directory, so that an interrupted download leaves nothing half done.
 * @param manifest The content of a package.json.
 * @param parent An absolute path on the filesystem where the packages will stay.
 * @param take Moves what it needs out of that node_modules.
 * @param options More options for npm.
 */
export function npmInstall(
  manifest: object,
  parent: string,
  take: (modules: string) => void,
  options: readonly string[] = [],
): void {
  mkdirSync(parent, { recursive: true });
  using directory = mkdtempDisposableSync(join(parent, "installing-"));
  writeFileSync(join(directory.path, "package.json"), JSON.stringify(manifest));
  const [file = "", ...args] = withoutShell([
    "npm",
    "install",
    `--prefix=${directory.path}`,
    "--ignore-scripts",
    "--no-audit",
    "--no-bin-links",
    "--no-fund",
    "--loglevel=error",
    ...options,
  ]);
  const { status, error, stderr } = spawnSync(file, args, {
    cwd: directory.path,
    encoding: "utf8",
  });
  if (status !== 0) throw new Error(`npm install failed: ${error?.message ?? stderr.trim()}`);
  take(join(directory.path, "node_modules"));
}
