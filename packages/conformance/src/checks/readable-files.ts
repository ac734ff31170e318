/** Warns if other users of the machine could read a new store's files. */

import type { BigIntStats } from "node:fs";
import { dirname } from "node:path";
import type { Listing } from "../stores/files/image.ts";
import { warn } from "./assertions.ts";

const othersRead = 0o004n;
const othersEnter = 0o001n;

/** The directory around the store does not count, because a user may choose any. */
export function warnOfReadableFiles(listing: Listing): void {
  // The modes that Node shows there say nothing about other users.
  if (process.platform === "win32") return;
  const found = [...listing].find(
    ([path, stats]) => isReadable(stats) && isReachable(path, listing),
  );
  if (found === undefined) return;
  const [path, { mode }] = found;
  warn(
    "modes",
    `other users can read ${path} of a new store (mode 0${(mode & 0o777n).toString(8)}), and a store holds Secrets: create its files with mode 0600, or in a directory of their own with 0700`,
  );
}

/** An empty file, such as a lock, reveals nothing. */
function isReadable(stats: BigIntStats): boolean {
  return stats.isFile() && stats.size > 0n && (stats.mode & othersRead) !== 0n;
}

function isReachable(path: string, listing: Listing): boolean {
  const parent = listing.get(dirname(path));
  if (parent === undefined) return true;
  return (parent.mode & othersEnter) !== 0n && isReachable(dirname(path), listing);
}
