/** Finds driver programs, and makes plugins of them. */

import { createHash } from "node:crypto";
import { accessSync, constants, statSync } from "node:fs";
import { basename, delimiter, isAbsolute, join } from "node:path";
import type { BackendPlugin } from "../plugin/index.ts";
import { openProgramBackend } from "../program/index.ts";
import { schemesIn } from "./installed-packages.ts";
import { directoryIn } from "./program-address.ts";
import { programTesting } from "./program-testing.ts";
import { packagePrefix } from "./schemes.ts";

/** Windows starts only these without a shell. */
const extension = process.platform === "win32" ? ".exe" : "";

/** One plugin for each program, because cluster files compare plugins to find duplicate stores. */
const plugins = new Map<string, BackendPlugin>();

/** @param file The absolute path of an executable. */
export function programPlugin(file: string): BackendPlugin {
  const plugin: BackendPlugin = plugins.get(file) ?? {
    version: 1,
    parse(text, { base, environment }) {
      const address = directoryIn(text, base) ?? text;
      return {
        // Hashed, because only the program knows which parts are secret.
        key: createHash("sha256").update(address).digest("hex"),
        open: ({ create, defaultNamespace }) =>
          openProgramBackend({ command: [file], address, create, defaultNamespace, environment }),
      };
    },
    testing: programTesting,
  };
  plugins.set(file, plugin);
  return plugin;
}

/** The path of the executable `engenho-backend-<scheme>` on PATH. */
export function findProgram(scheme: string, path: string | undefined): string | undefined {
  return directoriesOf(path)
    .map((directory) => join(directory, packagePrefix + scheme + extension))
    .find(isExecutable);
}

/** The schemes of all files `engenho-backend-<scheme>` on PATH. */
export function programSchemes(path: string | undefined): readonly string[] {
  return directoriesOf(path)
    .flatMap(schemesIn)
    .map((name) => basename(name, extension))
    .filter((scheme) => findProgram(scheme, path) !== undefined);
}

export function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile() && path.toLowerCase().endsWith(extension);
  } catch {
    return false;
  }
}

/**
 * Relative entries are skipped: they would let a cluster file start a program from its own
 * directory.
 */
function directoriesOf(path: string | undefined): readonly string[] {
  return (path ?? "").split(delimiter).filter((directory) => isAbsolute(directory));
}
