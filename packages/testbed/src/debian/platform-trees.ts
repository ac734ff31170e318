/**
 * Stand-ins for Windows and Alpine. Those of Debian 12 are too old for Node 26, so they come from
 * Debian 13. Each function returns the path of a cached tree, and throws an Error if apt fails.
 */

import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { cachedTree } from "./cached-tree.ts";
import { extractPackages } from "./extract-packages.ts";

const suite = "trixie";

/** Wine 10 for console programs, with the libc that it needs. Mount its `usr` over the host's. */
export function wineTree(): Promise<string> {
  const names = ["libc6", "libunwind8", "libwine", "libz-mingw-w64", "wine", "wine64"];
  return cachedTree(`wine-debian-${suite}`, "tree-1", async (tree, scratch) => {
    await extractPackages({ suite, names, withDependencies: false }, tree, scratch);
    await addZlib(tree);
  });
}

export function muslTree(): Promise<string> {
  return cachedTree(`musl-debian-${suite}`, "tree-1", (tree, scratch) =>
    extractPackages({ suite, names: ["musl"], withDependencies: false }, tree, scratch),
  );
}

/** Wine loads zlib only with the mark of its own libraries, which its installer would add. */
async function addZlib(tree: string): Promise<void> {
  const library = await readFile(join(tree, "usr/x86_64-w64-mingw32/lib/zlib1.dll"));
  library.write("Wine builtin DLL".padEnd(32, "\0"), 64, "latin1");
  await writeFile(join(tree, "usr/lib/x86_64-linux-gnu/wine/x86_64-windows/zlib1.dll"), library);
}
