/** Detects foreign files in the store's internal directories. */

import { readdir } from "node:fs/promises";
import { BackendError } from "@engenho/sdk";
import type { DurableTree } from "./durable-tree.ts";
import { journalDirectory, restoreDirectory, temporaryDirectory } from "./internal-directories.ts";

/**
 * The names that the store uses in each internal directory. It clears these directories, which
 * would delete anything else.
 */
const ownContents: readonly (readonly [directory: string, names: RegExp])[] = [
  [temporaryDirectory, /^\d+$/],
  [journalDirectory, /^[1-9]\d*$/],
  [restoreDirectory, /^(\d+|intent\.json(\.tmp)?)$/],
];

/**
 * Refuses a root whose internal directories contain foreign files.
 *
 * @param isStore Whether the root has a `_meta.json`. Without one, every file in those directories
 *   is foreign.
 * @throws BackendError `conflict`.
 */
export async function refuseForeignContents(tree: DurableTree, isStore: boolean): Promise<void> {
  for (const [directory, names] of ownContents) {
    if (!(await tree.hasDirectory(directory))) continue;
    const entries = await readdir(tree.absolute(directory), { withFileTypes: true });
    const foreign = entries.find((entry) => !isStore || !entry.isFile() || !names.test(entry.name));
    if (foreign === undefined) continue;
    const path = tree.absolute(`${directory}/${foreign.name}`);
    throw new BackendError(
      "conflict",
      `${path} does not belong to the store but uses a path that the store clears; move it away`,
    );
  }
}
