/** Imports the module of a plugin and validates its export. */

import { existsSync, readFileSync, statSync } from "node:fs";
import { createRequire } from "node:module";
import { isAbsolute, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { BackendError } from "../contract/index.ts";
import type { BackendPlugin } from "../plugin/index.ts";
import { reasonOf } from "./import-failure.ts";
import { importUserModule, isNotFound, resolvePackage } from "./import-user-module.ts";
import { pluginModules } from "./plugin-modules.ts";
import { isExecutable, programPlugin } from "./program-plugin.ts";
import { isMistake, withThrowPlace } from "./thrown-at.ts";

/** Where the plugin of a scheme comes from. */
export interface PluginOrigin {
  /** How the plugin was found. */
  readonly source: "--backend" | "ENGENHO_BACKENDS" | "built-in" | "installed" | "PATH";
  /** The package name, or the path of the module or program. */
  readonly module: string;
}

/** @throws BackendError `unsupported`, in one line that names the module. */
export async function loadPlugin(origin: PluginOrigin, from: string): Promise<BackendPlugin> {
  if (isProgram(origin)) return loadProgram(origin.module);
  let url: string;
  let exports: Record<string, unknown>;
  try {
    url = urlOf(origin, from);
    exports = await (origin.source === "built-in" ? import(url) : importUserModule(url, from));
  } catch (cause) {
    const message = `the plugin ${origin.module} failed to load: ${reasonOf(cause)}`;
    // The reason has the place already if the error has no message.
    const needsPlace = isMistake(cause) && cause.message !== "";
    const placed = needsPlace ? withThrowPlace(message, cause) : message;
    throw new BackendError("unsupported", placed, { cause });
  }
  // A CommonJS module has its exports under `default`.
  const plugin = exports["plugin"] ?? (exports["default"] as { plugin?: unknown } | null)?.plugin;
  const problem = problemOf(plugin);
  if (problem !== undefined)
    throw new BackendError("unsupported", `the plugin ${origin.module} ${problem}`);
  pluginModules.set(plugin as BackendPlugin, url);
  return plugin as BackendPlugin;
}

/** A named file is a driver program unless it has the extension of a module. */
function isProgram({ source, module }: PluginOrigin): boolean {
  if (source === "PATH") return true;
  if (source === "built-in" || source === "installed" || /\.[cm]?[jt]sx?$/.test(module))
    return false;
  return statSync(module, { throwIfNoEntry: false })?.isFile() === true;
}

function loadProgram(path: string): BackendPlugin {
  if (isExecutable(path)) return programPlugin(resolve(path));
  const advice =
    process.platform === "win32"
      ? "on Windows, a driver program must be an .exe file"
      : "for a driver program, run chmod +x on it";
  const reason = `the plugin ${path} is neither a JavaScript or TypeScript module nor executable: ${advice}`;
  throw new BackendError("unsupported", reason);
}

function urlOf({ source, module }: PluginOrigin, from: string): string {
  if (source === "built-in") return pathToFileURL(createRequire(from).resolve(module)).href;
  return source === "installed" ? resolvePackage(module, from, from) : locate(module, from);
}

/**
 * Finds a module that the user has named: a file, a package's directory, or a package of the
 * project or of the command.
 */
function locate(module: string, from: string): string {
  const isPath = module.startsWith(".") || isAbsolute(module);
  const stats = statSync(module, { throwIfNoEntry: false });
  if (stats?.isFile() === true) return pathToFileURL(module).href;
  if (isPath && stats === undefined) throw new Error("no such file; check the path");
  if (isPath || existsSync(join(module, "package.json"))) return entryOf(resolve(module), from);
  for (const parent of [pathToFileURL(resolve("package.json")).href, from]) {
    try {
      return resolvePackage(module, parent, from);
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
  }
  throw new Error("no such file or installed package; check the name");
}

function entryOf(directory: string, from: string): string {
  const file = join(directory, "package.json");
  if (!existsSync(file))
    throw new Error("the directory has no package.json; name the module's file");
  const manifest = JSON.parse(readFileSync(file, "utf8")) as {
    readonly name?: string;
    readonly main?: string;
    readonly exports?: unknown;
  };
  if (manifest.name === undefined || manifest.exports === undefined) {
    return pathToFileURL(join(directory, manifest.main ?? "index.js")).href;
  }
  // A package that has exports can import itself by its name.
  return resolvePackage(manifest.name, pathToFileURL(file).href, from);
}

function problemOf(plugin: unknown): string | undefined {
  if (typeof plugin !== "object" || plugin === null) {
    return 'has no export named "plugin": add export const plugin = { version: 1, parse }';
  }
  const { version, parse, help, testing } = plugin as Record<keyof BackendPlugin, unknown>;
  if (version === undefined) return "has no version: set version: 1";
  if (version !== 1) {
    const found = typeof version === "number" ? version : `of type ${typeof version}`;
    return `has version ${found}, but this command supports version 1: upgrade the command, or use a matching plugin`;
  }
  if (typeof parse !== "function") return "has no parse function: add parse(address, context)";
  if (help !== undefined && !(Array.isArray(help) && help.every(isHelpRow))) {
    return "has an invalid help: use a list of [address, meaning] pairs";
  }
  if (testing !== undefined && !isTesting(testing)) {
    return "has an invalid testing member: it needs the functions scratch and destroy";
  }
  return undefined;
}

function isHelpRow(row: unknown): boolean {
  return Array.isArray(row) && typeof row[0] === "string" && typeof row[1] === "string";
}

function isTesting(testing: unknown): boolean {
  const { scratch, destroy } = (testing ?? {}) as Record<string, unknown>;
  return typeof scratch === "function" && typeof destroy === "function";
}
