/** Warns if other users of the machine could read a new store's files. */

import { type BigIntStats, statSync } from "node:fs";
import { dirname } from "node:path";
import type { Context } from "../stores/context.ts";
import type { Listing } from "../stores/files/image.ts";
import { warn } from "./assertions.ts";
import { applyNamed } from "./fixtures/apply-manifests.ts";

const othersRead = 0o004n;
const othersEnter = 0o001n;

/** Like {@link warnOfReadableFiles}, unless the store makes `context.directory` itself private. */
export async function warnOfReadableDirectory(context: Context): Promise<void> {
  const listing = context.storeFiles();
  if (readableFile(listing) === undefined) return;
  // The suite's usual directories are private already, which hides what the store does to them.
  const store = await context.openEnclosed(0o755).catch(() => undefined);
  // A store may refuse a public directory.
  if (store === undefined) return;
  await applyNamed(store.backend, "first");
  const { mode } = statSync(store.hookContext().directory, { bigint: true });
  await store.discard();
  if ((mode & othersEnter) !== 0n) warnOfReadableFiles(listing);
}

/** The directory around the store does not count, because a user may choose any. */
export function warnOfReadableFiles(listing: Listing): void {
  const found = readableFile(listing);
  if (found === undefined) return;
  const [path, { mode }] = found;
  warn(
    "modes",
    `other users can read ${path} of a new store (mode 0${(mode & 0o777n).toString(8)}), and a store holds Secrets: create its files with mode 0600, or in a directory of their own with 0700`,
  );
}

function readableFile(listing: Listing): readonly [string, BigIntStats] | undefined {
  // The modes that Node shows there say nothing about other users.
  if (process.platform === "win32") return undefined;
  return [...listing].find(([path, stats]) => isReadable(stats) && isReachable(path, listing));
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
