/** Writes acknowledged journal changes to their files. */

import { mapLimited } from "@engenho/sdk/internal";
import type { Change } from "../commit/commit-batch.ts";
import type { DurableTree } from "../durable-tree.ts";

/**
 * A few batches' worth. Submitting every change at once would block the event loop and other
 * writers.
 */
const changesAtOnce = 1_024;
const changesInOneBatch = 256;

/** A change that could not be written. */
export interface FailedChange {
  readonly change: Change;
  readonly error: unknown;
}

/**
 * Commits changes to distinct files independently, so that one failure does not stop the others.
 * Removals run first, because they free space on a full disk.
 *
 * @param onWritten Called for each change once it is durable.
 * @param isUrgent While it returns false, one batch runs at a time, which takes less CPU time and
 *   one thread.
 * @returns The failed changes, after all changes have finished.
 */
export async function writeFiles(
  tree: DurableTree,
  changes: readonly Change[],
  onWritten: (change: Change) => void = () => {},
  isUrgent: () => boolean = () => true,
): Promise<readonly FailedChange[]> {
  const failed: FailedChange[] = [];
  const write = async (change: Change): Promise<void> => {
    try {
      await tree.commit(change);
    } catch (error) {
      failed.push({ change, error });
      return;
    }
    onWritten(change);
  };
  const writeBatch = async (batch: readonly Change[]): Promise<void> => {
    const errors = await tree
      .commitTogether(batch)
      .catch((error: unknown) => batch.map(() => error));
    for (const [index, change] of batch.entries()) {
      const error = errors[index];
      if (error === undefined) onWritten(change);
      else failed.push({ change, error });
    }
  };
  const removals = changes.filter(({ put }) => put === undefined);
  const others = changes.filter(({ put }) => put !== undefined);
  for (const each of [removals, others]) {
    while (each.length > 0 && !isUrgent()) await writeBatch(each.splice(0, changesInOneBatch));
    await mapLimited(each, changesAtOnce, write);
  }
  return failed;
}
