/**
 * The small install: the packages' runtime dependencies, at the versions of the lockfile. It uses
 * npm, because pnpm is larger than all of them together. Paths are relative to the repository.
 */

import { createHash } from "node:crypto";
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { join, resolve } from "node:path";
import { npmInstall } from "./npm-install.ts";

/** Holds the fingerprint of a complete install, and is empty during one. */
const MARKER = "node_modules/.small-install";

/** The marker, and the folder in which npm is installing. */
const KEPT = new Set([".cache", ".small-install"]);

export function hasSmallInstall(): boolean {
  return existsSync(MARKER);
}

export function isSmallInstallCurrent(): boolean {
  return hasSmallInstall() && readFileSync(MARKER, "utf8") === fingerprint();
}

export function installSmall(): void {
  const { dependencies } = JSON.parse(readFileSync("package.json", "utf8"));
  const manifest = pinnedManifest(dependencies, readFileSync("pnpm-lock.yaml", "utf8"));
  npmInstall(manifest, resolve("node_modules/.cache"), (modules) => {
    writeFileSync(MARKER, "");
    clearModules();
    for (const name of readdirSync(modules).filter((each) => !each.startsWith(".")))
      renameSync(join(modules, name), join("node_modules", name));
  });
  mkdirSync("node_modules/@engenho");
  for (const name of readdirSync("packages")) {
    // On Windows, only a junction needs no privilege, and it cannot be relative.
    const target =
      process.platform === "win32" ? resolve("packages", name) : `../../packages/${name}`;
    symlinkSync(target, `node_modules/@engenho/${name}`, "junction");
  }
  writeFileSync(MARKER, fingerprint());
}

export function removeSmallInstall(): void {
  writeFileSync(MARKER, "");
  clearModules();
  rmSync(MARKER);
}

/**
 * A package.json that makes npm choose the versions in pnpm's lockfile.
 * @param dependencies The root's, with their ranges.
 */
export function pinnedManifest(
  dependencies: Readonly<Record<string, string>>,
  lockfile: string,
): { dependencies: Record<string, string>; overrides: Record<string, string> } {
  const locked: Map<string, Set<string>> = new Map();
  const entries = lockfile.matchAll(/^ {2}'?(@?[^\s@']+)@(\d[^\s:'(]*)'?:/gm);
  for (const [, name = "", version = ""] of entries)
    locked.set(name, (locked.get(name) ?? new Set()).add(version));
  // An override applies to every dependent, so it cannot choose between two locked versions.
  const overrides = Object.fromEntries(
    [...locked].flatMap(([name, [version = "", another]]) => (another ? [] : [[name, version]])),
  );
  const ofRoot = rootVersions(lockfile);
  const pinned = Object.entries(dependencies).map(([name, range]) => [
    name,
    ofRoot.get(name) ?? range,
  ]);
  return { dependencies: Object.fromEntries(pinned), overrides };
}

/** The versions that the root itself uses. A tool may lock another version of the same package. */
function rootVersions(lockfile: string): Map<string, string> {
  const [importer = ""] = /^ {2}\.:\n(?: {4}.*\n)*/m.exec(lockfile) ?? [];
  const entries = importer.matchAll(/^ {6}'?([^\s']+)'?:\n.*\n {8}version: ([^\s(]+)/gm);
  return new Map([...entries].map(([, name = "", version = ""]) => [name, version]));
}

function clearModules(): void {
  for (const name of readdirSync("node_modules").filter((each) => !KEPT.has(each)))
    rmSync(join("node_modules", name), { recursive: true, force: true });
}

/**
 * Changes with the lockfile, and when a clone is used from another platform, such as a container.
 */
function fingerprint(): string {
  const { platform, arch } = process;
  const location = platform === "win32" ? process.cwd() : "";
  return createHash("sha256")
    .update(readFileSync("pnpm-lock.yaml"))
    .update([platform, arch, location].join(" "))
    .digest("hex");
}
