/** Part of CORE-017: another open comes between two steps of an open or close. */

import { rejection, violate } from "../../checks/assertions.ts";
import { applyNamed } from "../../checks/fixtures/apply-manifests.ts";
import { missingWrite } from "../../checks/missing-write.ts";
import { type Opener, startOpener } from "../../checks/processes/opener.ts";
import { atEachPoint, overtake, type Overtaken } from "../../checks/processes/overtake.ts";
import { reopenCreates } from "../../checks/ways-to-open.ts";
import { isQuick } from "../../stores/check-settings.ts";
import type { Context, Store } from "../../stores/context.ts";
import { readImage } from "../../stores/files/image.ts";
import { errorLine } from "../../subject/error-line.ts";

const lockFirst = "take the lock before you read or change anything";

const adviceByStep = [
  [
    "file calls of open",
    { twoWriters: "take the lock in one atomic step, and never remove its file", loss: lockFirst },
  ],
  [
    "file calls of close",
    { twoWriters: "never remove a lock's file", loss: "release the lock only after the last save" },
  ],
] as const;

export async function overtakeOpens(context: Context, child: Opener): Promise<void> {
  const store = await context.openAnother();
  await applyNamed(store.backend, "first");
  let hasFileCalls = false;
  for (const [counted, advice] of adviceByStep) {
    await atEachPoint(context.size, counted, async (overtaking) => {
      const result = await overtake(store, child, overtaking);
      if (result === undefined) return undefined;
      hasFileCalls = true;
      assertOneWriter(result, advice.twoWriters);
      await assertKept(store, result, ["first", ...result.written], advice.loss);
      return result;
    });
  }
  if (hasFileCalls && !isQuick(context.size)) {
    if (reopenCreates(context.subject)) await overtakeCreation(context, child);
    await overtakeRecovery(context, store, child);
  }
  await store.discard();
}

async function overtakeCreation(context: Context, child: Opener): Promise<void> {
  await atEachPoint(context.size, "file calls of open", async (overtaking) => {
    const store = await context.prepareRelayed();
    const result = await overtake(store, child, overtaking);
    if (result !== undefined && result.written.length > 0) {
      const ofNewStore = { ...result, situation: `in a new store, ${result.situation}` };
      assertOneWriter(ofNewStore, "take the lock before you create the store");
      await assertKept(store, ofNewStore, result.written, lockFirst);
    }
    await store.abandon();
    return result;
  });
}

/** Judges only the lock, because files that are put back may disagree with data on a server. */
async function overtakeRecovery(context: Context, store: Store, child: Opener): Promise<void> {
  const victim = await startOpener(store);
  const { directory } = store.hookContext();
  await victim.run({ do: "open", directory }, "while this process had the store closed");
  await victim.kill();
  const image = readImage(store.place());
  await atEachPoint(context.size, "file calls of open", async (overtaking) => {
    await store.replaceFiles(image, "as a kill of the holder left them");
    const result = await overtake(store, child, overtaking);
    if (result !== undefined)
      assertOneWriter(
        { ...result, situation: `after the holder was killed, ${result.situation}` },
        "two processes can both find a lock file stale, so use a lock that ends with its process",
      );
    return result;
  });
}

function assertOneWriter({ situation, haveBothWritten }: Overtaken, advice: string): void {
  if (haveBothWritten)
    violate("CORE-017", `two processes wrote to the exclusive store: ${advice} (${situation})`);
}

async function assertKept(
  store: Store,
  { situation }: Overtaken,
  names: readonly string[],
  advice: string,
): Promise<void> {
  const failure = await rejection(store.reopen());
  const loss =
    failure === undefined
      ? await missingWrite(store.backend, names)
      : `the next open failed with ${errorLine(failure.value)}`;
  if (loss !== undefined)
    violate(
      "CORE-017",
      `one process lost what another had written: ${advice} (${situation}; afterwards, ${loss})`,
    );
}
