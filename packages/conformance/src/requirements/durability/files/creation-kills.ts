/** Part of DUR-026: a kill at each change of the files while a store is first created. */

import { fail, warn } from "../../../checks/assertions.ts";
import { reopenCreates } from "../../../checks/ways-to-open.ts";
import type { Context, Store } from "../../../stores/context.ts";
import type { KillImage } from "../../../stores/files/messages.ts";
import type { StoreProcess } from "../../../stores/files/store-process.ts";
import { recoveryTimeoutMs } from "../../../stores/timing/result-timeout.ts";
import { withoutMark } from "./filled-store.ts";
import { lossOfWrite, visitsOf } from "./visits.ts";

/**
 * A half-created store holds no acknowledged write, so it may refuse to open. It must not accept a
 * write and then lose it. Only children open it, because an engine may crash on such files.
 */
export async function halfCreatedStoresKeepWrites(context: Context, store: Store): Promise<void> {
  if (!reopenCreates(context.subject)) return;
  await store.replaceFiles(new Map(), "as before the store was created");
  await store.inChildProcess(async (child) => {
    const imagesPerChange = context.full ? 4 : 1;
    const job = { type: "lifecycle", calls: [], idleMs: 0, imagesPerChange } as const;
    const { images = [], error } = await child.run(job);
    if (error !== undefined)
      return context.note(`no kill during a store's creation was tested: ${error}`);
    const afterOpen = images.findIndex(({ phase }) => phase !== "open");
    for (const kill of afterOpen === -1 ? images : images.slice(0, afterOpen))
      await checkImage(store, child, kill);
  });
}

async function checkImage(store: Store, child: StoreProcess, kill: KillImage): Promise<void> {
  const { reading, writing } = visitsOf(store.backend);
  const limitMs = recoveryTimeoutMs() / 2;
  const change = withoutMark(store, kill.changes[0]?.text ?? "");
  const when = `the process was killed while it created the store, just after ${change}`;

  await store.replaceFiles(kill.image, "as the kill left them");
  const written = await child.run(writing, limitMs);
  if (written.error !== undefined) {
    // A failed open can leave a lock in the process.
    await child.stop();
    if (written.hasDied !== true)
      warn("creation", `${when}: the store cannot be used until it is removed: ${written.error}`);
    return;
  }
  const loss = lossOfWrite(await child.run(reading, limitMs));
  if (loss !== undefined) fail(`${when}: the store then accepted an apply, but ${loss}`);
}
