/** Expands the values of `-f` into file names, as kubectl does. */

import { globSync, readdirSync, realpathSync, statSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { BackendError } from "@engenho/sdk";
import { isAliasOrMask, isDropInDirectory, isUnitFile } from "./unit-file.ts";

const manifestExtension = /\.(?:ya?ml|json|nomad|nomad\.hcl)$/;

/**
 * A directory such as `multi-user.target.wants` only has links to unit files that are elsewhere.
 */
export const linkDirectory: RegExp = /\.[a-z]+\.(?:wants|requires|upholds)$/;

/** Every directory store has this file. It is not a manifest. */
export const storeMarker = "_meta.json";

export interface FindOptions {
  /** Whether to descend into subdirectories. Default: false. */
  readonly recursive?: boolean;
}

export interface FoundFile {
  readonly file: string;
  /** False for a file that was found in a directory. */
  readonly isNamed: boolean;
}

/**
 * Accepts files, directories, `-`, comma-separated lists and glob patterns.
 *
 * @throws BackendError `not_found` for a pattern that matches nothing.
 */
export function findFiles(
  values: readonly string[],
  options: FindOptions = {},
): readonly FoundFile[] {
  const depth = options.recursive === true ? Infinity : 0;
  return expandValues(values).flatMap((path): readonly FoundFile[] =>
    isDirectory(path)
      ? [...walkManifestFiles(path, depth)].map((file) => ({ file, isNamed: false }))
      : [{ file: path, isNamed: true }],
  );
}

/** Returns the files and directories that the values name. */
export function expandValues(values: readonly string[]): readonly string[] {
  return values.flatMap(splitList).flatMap(expandPattern);
}

/**
 * Yields the manifests and unit files of a directory in name order. Hidden entries, such as
 * `.github`, are skipped. Drop-ins are part of their units, so their directories are read at any
 * depth.
 */
export function* walkManifestFiles(directory: string, depth: number): Generator<string> {
  const entries = readdirSync(directory, { withFileTypes: true })
    .filter(({ name }) => !name.startsWith(".") && name !== storeMarker)
    .sort((a, b) => (a.name < b.name ? -1 : 1));
  for (const entry of entries) {
    const path = join(directory, entry.name);
    if (entry.isDirectory() || (entry.isSymbolicLink() && isVolumeLink(directory, entry.name))) {
      if (depth > 0 && !linkDirectory.test(entry.name)) yield* walkManifestFiles(path, depth - 1);
      else if (isDropInDirectory(entry.name))
        yield* [...walkManifestFiles(path, 0)].filter(isUnitFile);
    } else if (isManifestFile(path) && !isDirectory(path)) {
      yield path;
    }
  }
}

/**
 * A ConfigMap volume keeps its directories in a hidden one, and has links such as `apps` to
 * `..data/apps`. Other links to directories are not followed, because they may lead anywhere. This
 * one leads strictly downwards, so it forms no loop.
 */
export function isVolumeLink(directory: string, name: string): boolean {
  const path = join(directory, name);
  if (!isDirectory(path)) return false;
  const [first = "", ...rest] = relative(realpathSync(directory), realpathSync(path)).split(sep);
  return /^\.\../.test(first) && rest.join(sep) === name;
}

export function isManifestFile(path: string): boolean {
  return manifestExtension.test(path) || (isUnitFile(path) && !isAliasOrMask(path));
}

export function isDirectory(path: string): boolean {
  return statOf(path)?.isDirectory() === true;
}

export function isFile(path: string): boolean {
  return statOf(path)?.isFile() === true;
}

/** Returns undefined on any error. Reading the path reports that error later. */
function statOf(path: string): ReturnType<typeof statSync> {
  try {
    return statSync(path);
  } catch {
    return undefined;
  }
}

/** An existing path wins, so that a file name may contain a comma. */
function splitList(value: string): readonly string[] {
  return statOf(value) === undefined ? value.split(",") : [value];
}

/** Windows shells do not expand patterns, and other shells do not expand quoted ones. */
function expandPattern(value: string): readonly string[] {
  if (!/[*?[]/.test(value) || value.includes("://") || statOf(value) !== undefined) return [value];
  // As in a shell, `**` follows no link, because it could walk the whole disk.
  const matches = globSync(value, { followSymlinks: !value.includes("**") }).sort();
  if (matches.length === 0) throw new BackendError("not_found", `no file matches ${value}`);
  return matches;
}
