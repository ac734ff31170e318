/**
 * Looks for packages where the command is installed. The working directory and NODE_PATH are never
 * searched.
 */

import { existsSync, readdirSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { isSchemeName, packagePrefix } from "./schemes.ts";

/** Whether a module at the URL `from` can import the package. */
export function isInstalled(name: string, from: string): boolean {
  if ("pnp" in process.versions) return isResolvable(name, from);
  return moduleDirectories(from).some((directory) =>
    existsSync(join(directory, name, "package.json")),
  );
}

/**
 * The schemes of all `engenho-backend-<scheme>` packages that a module at the URL `from` can
 * import.
 */
export function installedSchemes(from: string): readonly string[] {
  return moduleDirectories(from).flatMap(schemesIn).toSorted();
}

/** The schemes of a directory's entries that are named `engenho-backend-<scheme>`. */
export function schemesIn(directory: string): readonly string[] {
  return entriesOf(directory)
    .filter((name) => name.startsWith(packagePrefix))
    .map((name) => name.slice(packagePrefix.length))
    .filter(isSchemeName);
}

/** Yarn's Plug'n'Play has no node_modules directories. */
function isResolvable(name: string, from: string): boolean {
  try {
    createRequire(from).resolve(name);
    return true;
  } catch {
    return false;
  }
}

function moduleDirectories(from: string): readonly string[] {
  const directories: string[] = [];
  for (let path = fileURLToPath(from); path !== dirname(path); path = dirname(path)) {
    directories.push(join(dirname(path), "node_modules"));
  }
  return directories;
}

function entriesOf(directory: string): readonly string[] {
  try {
    return readdirSync(directory);
  } catch {
    // Many of these directories do not exist, and some cannot be read.
    return [];
  }
}
