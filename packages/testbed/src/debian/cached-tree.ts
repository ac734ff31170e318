/** Directories of extracted packages, which are built once and kept in the cache. */

import { existsSync } from "node:fs";
import { mkdtempDisposable, rename } from "node:fs/promises";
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
    await using scratch = await mkdtempDisposable(join(place, "unfinished-"));
    await build(join(scratch.path, "tree"), scratch.path);
    await rename(join(scratch.path, "tree"), tree);
  });
  return tree;
}
