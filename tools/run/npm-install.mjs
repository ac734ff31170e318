/** Installs packages with the user's npm, apart from the workspace. */

import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { withoutShell } from "./without-shell.mjs";

/**
 * Installs in a temporary directory, so that an interrupted download leaves nothing half done.
 * @param {object} manifest The content of a package.json.
 * @param {string} parent An absolute path on the filesystem where the packages will stay.
 * @param {(modules: string) => void} take Moves what it needs out of that node_modules.
 * @param {readonly string[]} options More options for npm.
 */
export function npmInstall(manifest, parent, take, options = []) {
  mkdirSync(parent, { recursive: true });
  const directory = mkdtempSync(join(parent, "installing-"));
  try {
    writeFileSync(join(directory, "package.json"), JSON.stringify(manifest));
    const [file = "", ...args] = withoutShell([
      "npm",
      "install",
      `--prefix=${directory}`,
      "--ignore-scripts",
      "--no-audit",
      "--no-bin-links",
      "--no-fund",
      "--loglevel=error",
      ...options,
    ]);
    const { status, error, stderr } = spawnSync(file, args, {
      cwd: directory,
      encoding: "utf8",
      env: { ...process.env, PATH: usersPath() },
    });
    if (status !== 0) throw new Error(`npm install failed: ${error?.message ?? stderr.trim()}`);
    take(join(directory, "node_modules"));
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

/**
 * Without a fetched Node, because npm looks for its global settings next to the one that runs it.
 */
function usersPath() {
  const directories = process.env["PATH"]?.split(delimiter) ?? [];
  return directories.filter((directory) => !directory.includes("node_modules")).join(delimiter);
}
