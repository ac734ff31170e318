/** DUR-036 and DUR-037: another process uses the store during an upgrade. */

import { fail, rejection } from "../../../checks/assertions.ts";
import { applyNamed } from "../../../checks/fixtures/apply-manifests.ts";
import { fixturesOf } from "../../../checks/fixtures/fixtures.ts";
import { type Opener, startOpener } from "../../../checks/processes/opener.ts";
import { atEachPoint, overtake } from "../../../checks/processes/overtake.ts";
import { type Command, commandsOf, withOptions } from "../../../checks/ways-to-open.ts";
import type { Context } from "../../../stores/context.ts";
import { errorLine } from "../../../subject/error-line.ts";
import { assertContents, fillOldStore, type OldStore, upgradeIntact } from "./old-store.ts";

/** Few, because a migration may make several calls for each. */
const filling = { count: 3 };

export async function heldStoresAreNotUpgraded(context: Context): Promise<void> {
  const child = await startNewVersion(context);
  for (const command of commandsOf(context.subject))
    await openBesideHolder(context, child, command);
}

async function openBesideHolder(context: Context, child: Opener, command: Command): Promise<void> {
  const old = await fillOldStore(context, filling);
  const { backend } = old.store;
  const { directory } = old.store.hookContext();
  const when = `the new version tried to open a store that the previous one held${withOptions(context.subject, command)}`;
  const written: string[] = [];
  // A POSIX lock does not keep out its own process.
  const isOpen = (await child.attempt({ do: "open", directory, command }, when)) === undefined;
  const mayWrite = isOpen && command !== "get";
  if (mayWrite && (await child.attempt({ do: "apply", name: "by-new" }, when)) === undefined)
    written.push("by-new");
  if ((await rejection(applyNamed(backend, "by-previous"))) === undefined)
    written.push("by-previous");
  if (written.length === 2)
    fail(`${when}, and both versions then wrote to it: take the previous version's lock too`);
  if (isOpen) await child.attempt({ do: "close" }, when);
  await rejection(backend.close());
  await assertKept(old, written, `take the lock before you migrate: ${when}`);
  await old.store.discard();
}

export async function racingUpgradesLoseNothing(context: Context): Promise<void> {
  const child = await startNewVersion(context);
  const counted =
    context.subject.endpoint === undefined ? "file calls of open" : "requests of open";
  let rounds = 0;
  await atEachPoint(context.size, counted, async (overtaking) => {
    const old = await fillOldStore(context, filling);
    const result = await overtake(old.store, child, overtaking);
    if (result !== undefined) {
      rounds++;
      const advice = "read the layout version and migrate under one lock";
      await assertKept(old, result.written, `${advice}: ${result.situation}`);
    }
    await old.store.discard();
    return result;
  });
  if (rounds === 0)
    context.notApplicable("an open makes no call of node:fs and no request that the suite sees");
}

/** First makes sure that an upgrade alone loses nothing. */
async function startNewVersion(context: Context): Promise<Opener> {
  const spare = await fillOldStore(context, filling);
  await upgradeIntact(context, spare);
  return await startOpener(spare.store);
}

async function assertKept(
  { store, contents }: OldStore,
  written: readonly string[],
  when: string,
): Promise<void> {
  const failure = await rejection(store.reopen());
  if (failure !== undefined)
    fail(`${when}: the store no longer opens: ${errorLine(failure.value)}`, failure.value);
  const { backend } = store;
  const added = written.map((name) => fixturesOf(backend).manifest({ name }));
  await assertContents(store, { ...contents, stored: [...contents.stored, ...added] }, when);
}
