/** A directory listing as plain data that can be sent between threads. */

import type { Dirent } from "node:fs";

/** The names in a directory, grouped by entry type and unsorted. */
export interface Listing {
  readonly directories: readonly string[];
  readonly files: readonly string[];
  readonly links: readonly string[];
  readonly others: readonly string[];
}

/** Groups the result of `readdir` by entry type. */
export function listingOf(entries: readonly Dirent[]): Listing {
  const directories: string[] = [];
  const files: string[] = [];
  const links: string[] = [];
  const others: string[] = [];
  for (const entry of entries) {
    if (entry.isFile()) files.push(entry.name);
    else if (entry.isDirectory()) directories.push(entry.name);
    else if (entry.isSymbolicLink()) links.push(entry.name);
    else others.push(entry.name);
  }
  return { directories, files, links, others };
}
