/** Shows a journal's writes to a reader that may not replay them into the files. */

import { checkReference, decodeEnvelope } from "@engenho/sdk";
import type { Change } from "../commit/commit-batch.ts";
import { disk } from "../disk.ts";
import { DurableTree } from "../durable-tree.ts";
import { errnoOf } from "../errno.ts";
import { type Layout, storePath } from "../layout.ts";
import type { FoundFile, FoundTree } from "../load-tree.ts";
import { revisionOf } from "../revision-clock.ts";
import { readJournal } from "./replay-journal.ts";

/**
 * Call it before the files are read. A writer removes a segment only when its changes are in the
 * files, so each acknowledged write is then in one of the two.
 */
export async function pendingChanges(root: string): Promise<readonly Change[]> {
  const tree = new DurableTree(root, disk, false);
  for (;;) {
    try {
      return (await readJournal(tree))?.changes ?? [];
    } catch (error) {
      // The writer has just removed a segment, which outdates the older ones that were read.
      if (errnoOf((error as Error).cause) !== "ENOENT") throw error;
    }
  }
}

/** The tree as a replay of these changes would leave it. */
export function withChanges(
  found: FoundTree,
  changes: readonly Change[],
  layout: Layout,
): FoundTree {
  if (changes.length === 0) return found;
  const paths = new Set(changes.flatMap(({ put, removes }) => (put ? [put.path] : removes)));
  const written = changes.flatMap(({ put }): FoundFile[] => {
    if (put === undefined) return [];
    const { path, bytes: envelope, modified = 0 } = put;
    const ref = checkReference(decodeEnvelope(envelope).ref);
    const revision = revisionOf(modified, envelope);
    const isStray = path !== storePath(ref);
    return [layout.adoptFile({ path, ref, envelope, modified, revision, isStray })];
  });
  return {
    ...found,
    files: [...found.files.filter(({ path }) => !paths.has(path)), ...written],
    damaged: found.damaged.filter(({ path }) => !paths.has(path)),
  };
}
