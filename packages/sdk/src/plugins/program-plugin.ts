/** Finds driver programs, and makes plugins of them. */

import { createHash } from "node:crypto";
import { accessSync, constants, statSync } from "node:fs";
import { basename, delimiter, isAbsolute, join, resolve } from "node:path";
import type { BackendPlugin } from "../plugin/index.ts";
import { openProgramBackend } from "../program/index.ts";
import { schemesIn } from "./installed-packages.ts";
import { packagePrefix } from "./schemes.ts";

const isWindows = process.platform === "win32";

/** Windows starts only these without a shell. */
const extension = isWindows ? ".exe" : "";

/** One plugin for each program, because cluster files compare plugins to find duplicate stores. */
const plugins = new Map<string, BackendPlugin>();

/** @param file The absolute path of an executable. */
export function programPlugin(file: string): BackendPlugin {
  const plugin: BackendPlugin = plugins.get(file) ?? {
    version: 1,
    parse(text, { base, environment }) {
      const address = addressForProgram(text, base);
      return {
        // Hashed, because only the program knows which parts are secret.
        key: createHash("sha256").update(address).digest("hex"),
        open: ({ create, defaultNamespace }) =>
          openProgramBackend({ command: [file], address, create, defaultNamespace, environment }),
      };
    },
  };
  plugins.set(file, plugin);
  return plugin;
}

/**
 * `scheme:./data` and `scheme:/data` become absolute paths, as under `conformance --exec`. Other
 * addresses are passed whole.
 */
function addressForProgram(address: string, base: string): string {
  const target = address.slice(address.indexOf(":") + 1);
  const isPath =
    /^(?:\.\.?(?:\/|$)|\/(?!\/))/.test(target) ||
    (isWindows && /^(?:\.{0,2}\\|[a-z]:[\\/])/i.test(target));
  return isPath ? resolve(base, target) : address;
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
