/** Detects a directory of ordinary manifest files that the user has mistaken for a store. */

import { statSync } from "node:fs";
import { join } from "node:path";
import { isDirectory, isFile, storeMarker, walkManifestFiles } from "./find-files.ts";
import { parseFile } from "./read-files.ts";
import { readText } from "./read-input.ts";
import { isUnitFile } from "./unit-file.ts";

/** These limits keep the search short in a large directory, such as a home directory. */
const maxDepth = 3;
const maxFiles = 200;
const maxFileBytes = 8 * 1024 * 1024;

export function containsStore(directory: string): boolean {
  return isFile(join(directory, storeMarker));
}

/**
 * Returns the first file in the directory that contains a manifest. Below the top level of a store,
 * nothing is searched.
 */
export async function findPlainManifest(directory: string): Promise<string | undefined> {
  if (!isDirectory(directory)) return undefined;
  try {
    const files = walkManifestFiles(directory, containsStore(directory) ? 0 : maxDepth);
    let count = 0;
    for (const file of files) {
      // A unit next to a store is more likely the one that runs `engenho serve`.
      if (isUnitFile(file)) continue;
      if (++count > maxFiles) break;
      if (await containsManifests(file)) return file;
    }
  } catch {
    // An unreadable subdirectory, such as lost+found, is no reason to refuse the store.
  }
  return undefined;
}

export async function containsManifests(
  file: string,
  maxBytes: number = maxFileBytes,
): Promise<boolean> {
  try {
    if (!isFile(file) || statSync(file).size > maxBytes) return false;
    const text = await readText(file);
    // Parsing costs far more than reading, and every manifest has one of these words.
    return /kind|job/i.test(text) && parseFile(file, text).length > 0;
  } catch {
    // Other YAML and JSON files, such as package.json, are expected here.
    return false;
  }
}
