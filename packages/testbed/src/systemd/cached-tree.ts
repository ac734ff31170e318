/** Directories of extracted packages, which are built once and kept in the cache. */

import { existsSync } from "node:fs";
import { mkdtemp, rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { cacheDirectory, withDirectoryLock } from "../servers/cache-directory.ts";

/**
 * Returns the path of the tree.
 *
 * @param version The name of the tree's directory. Change it when `build` changes.
 * @param build Creates `tree`. It may put other files into `scratch`.
 */
export async function cachedTree(
  name: string,
  version: string,
  build: (tree: string, scratch: string) => Promise<void>,
): Promise<string> {
  const place = join(cacheDirectory(process.env), name);
  const tree = join(place, version);
  await withDirectoryLock(place, async () => {
    if (existsSync(tree)) return;
    const scratch = await mkdtemp(join(place, "unfinished-"));
    try {
      await build(join(scratch, "tree"), scratch);
      await rename(join(scratch, "tree"), tree);
    } finally {
      await rm(scratch, { recursive: true, force: true });
    }
  });
  return tree;
}
