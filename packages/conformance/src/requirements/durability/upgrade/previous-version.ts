/** DUR-034 and DUR-035: what the previous version does with an upgraded store. */

import { assertResolves, fail, rejection, violate } from "../../../checks/assertions.ts";
import { eventually } from "../../../checks/eventually.ts";
import { fixturesOf } from "../../../checks/fixtures/fixtures.ts";
import type { Context, Store } from "../../../stores/context.ts";
import { isSkip } from "../../../stores/skip-signal.ts";
import { settleWithin } from "../../../stores/timing/deadline.ts";
import { resultTimeoutMs } from "../../../stores/timing/result-timeout.ts";
import { changeSome, type Contents, lossIn } from "./contents.ts";
import { assertContents, fillOldStore, upgradeIntact } from "./old-store.ts";

export async function previousReadsOrRefuses(context: Context): Promise<void> {
  const old = await fillOldStore(context, { count: 12 });
  const { store } = old;
  await upgradeIntact(context, old);
  // Only new writes show that the previous version reads a copy which the migration has left.
  const changing = changeSome(store.backend, old.contents, { count: 4, mark: "new" });
  let contents = await assertResolves(changing, "writing after the upgrade");

  if (await previousReads(store, contents, "after the upgrade"))
    contents = await addWithPrevious(store, contents);
  const when = "in the new version, after the previous one has opened the upgraded store";
  await assertResolves(store.reopen(), `opening the store ${when}`);
  await assertContents(store, contents, when);
}

/** Whether the previous version reads the store. An error is a refusal. A wrong answer fails. */
export async function previousReads(
  store: Store,
  contents: Contents,
  when: string,
): Promise<boolean> {
  let loss: string | undefined;
  try {
    loss = await lossIn(await store.reopenPrevious(), contents);
  } catch (error) {
    if (isSkip(error)) throw error;
    return false;
  }
  if (loss !== undefined)
    fail(`${when}, the previous version does not refuse the store, but there ${loss}`);
  return true;
}

export async function runningPreviousLosesNothing(context: Context): Promise<void> {
  const { store, contents: before } = await fillOldStore(context, { count: 4 });
  const opening = store.openAgain();
  if ((await rejection(opening)) !== undefined)
    context.notApplicable("the new version does not open a store that the previous one has open");
  const upgraded = await opening;
  await eventually(upgraded, async () => {
    const loss = await lossIn(upgraded, before);
    if (loss !== undefined) violate("DUR-031", `after the upgrade: ${loss}`);
  });
  const contents = await addWithPrevious(store, before);
  await upgraded.close();
  const when = "after a write by a handle of the previous version that was open during the upgrade";
  await assertResolves(store.reopen(), `opening the store ${when}`);
  await assertContents(store, contents, when);
}

/** A write that is refused, or that keeps retrying, may have happened or not. */
async function addWithPrevious({ backend }: Store, contents: Contents): Promise<Contents> {
  const added = fixturesOf(backend).manifest({ name: "added-by-previous" });
  const applying = backend.apply(added.format, added.body).then(
    () => "acknowledged",
    () => "refused",
  );
  const isAcknowledged = (await settleWithin(applying, resultTimeoutMs())) === "acknowledged";
  return isAcknowledged ? { ...contents, stored: [...contents.stored, added] } : contents;
}
