/** What a store must do after its first open was killed, or has failed. */

import { wait } from "../../../checks/scenarios/pause.ts";
import { fail, rejection, violate } from "../../../checks/assertions.ts";
import { assertStillWorks } from "../../../checks/still-works.ts";
import { enforcing } from "../../../checks/violations.ts";
import { isWaived } from "../../../checks/waived-rules.ts";
import type { Context, Store } from "../../../stores/context.ts";
import { backendErrorIn } from "../../../stores/history/fault-judge.ts";
import { errorLine } from "../../../subject/error-line.ts";
import { changeSome } from "./contents.ts";
import { assertContents, type OldStore } from "./old-store.ts";
import { previousReads } from "./previous-version.ts";

/** A server needs a moment to notice that a lock's connection has closed. */
const lockRetries = 50;
const lockRetryMs = 100;

/** @param when What happened to that open. */
export async function assertRecovers(
  context: Context,
  { store, contents }: OldStore,
  when: string,
): Promise<void> {
  await reopenAfterKill(context, store, when);
  await assertContents(store, contents, when);
  await assertStillWorks(store, when);
}

/** An operator may answer a failed start with a rollback, and try the upgrade again later. */
export async function assertSurvivesRollback(
  context: Context,
  { store, contents }: OldStore,
  when: string,
): Promise<void> {
  await enforcing("DUR-034", async () => {
    if (!(await previousReads(store, contents, when))) return;
    const changing = changeSome(store.backend, contents, { count: 2, mark: "rolled-back" });
    // The previous version may refuse writes, which leaves the contents unknown.
    const changed = await changing.catch(() => undefined);
    if (changed === undefined) return;
    const again = `${when}; the previous version then wrote, and the store was upgraded again`;
    await assertRecovers(context, { store, contents: changed }, again);
  });
}

async function reopenAfterKill(context: Context, store: Store, when: string): Promise<void> {
  for (let left = lockRetries; ; left--, await wait(lockRetryMs)) {
    const failure = await rejection(store.reopen());
    if (failure === undefined) return;
    const error = failure.value;
    if (backendErrorIn(error)?.code !== "locked")
      fail(`${when}: the store no longer opens: ${errorLine(error)}`, error);
    if (isWaived("DUR-002"))
      context.notApplicable("the lock of a killed process blocks the store, which DUR-002 tests");
    if (left === 0)
      violate("DUR-002", `${when}: its lock still blocks the store: ${errorLine(error)}`, error);
  }
}
