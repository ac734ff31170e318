/**
 * Checks, without changing anything, whether the next open could recover an interrupted restore or
 * journal.
 */

import { access, constants, realpath } from "node:fs/promises";
import { disk } from "../disk.ts";
import { DurableTree } from "../durable-tree.ts";
import { refuseForeignContents } from "../foreign-contents.ts";
import { errnoOf } from "../errno.ts";
import { fsError } from "../fs-error.ts";
import { readJournal } from "../journal/replay-journal.ts";
import { readIntent, refusedRestore } from "../restore-intent.ts";
import type { Findings } from "./findings.ts";

/** Finds problems in `_tmp`, `_restore` and `_journal` that would make the next open fail. */
export async function recoveryFindings(
  root: string,
): Promise<Pick<Findings, "problems" | "unknown">> {
  const tree = new DurableTree(await realpath(root), disk, false);
  const problems: string[] = [];
  const unknown: string[] = [];
  const checks = [
    () => refuseForeignContents(tree, true),
    async () => {
      const intent = await readIntent(tree);
      if (intent === undefined || !(await mayWrite(tree.root))) return;
      const refusal = await refusedRestore(tree, intent);
      if (refusal !== undefined) problems.push(refusal.reason);
    },
    () => readJournal(tree),
  ];
  for (const check of checks) {
    try {
      await check();
    } catch (error) {
      const { code, reason, cause } = fsError(error, `inspect ${root}`);
      // The process that has the store open finished this work in the meantime.
      if (errnoOf(cause) === "ENOENT") continue;
      const isUnknown = code === "permission_denied" || code === "unavailable";
      (isUnknown ? unknown : problems).push(reason);
    }
  }
  return { problems, unknown };
}

/**
 * A user without write access is not the store's owner, so their permission errors predict nothing.
 */
function mayWrite(root: string): Promise<boolean> {
  return access(root, constants.W_OK).then(
    () => true,
    () => false,
  );
}
