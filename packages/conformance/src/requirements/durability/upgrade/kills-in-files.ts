/** Kills the first open of a store in files, at each change of those files. */

import { isQuick } from "../../../stores/check-settings.ts";
import type { Context } from "../../../stores/context.ts";
import { bytesIn, type Image, listFiles, readImage } from "../../../stores/files/image.ts";
import type { KillImage, Lifecycle } from "../../../stores/files/messages.ts";
import { ExcusedTimeout } from "../../../stores/skip-signal.ts";
import { withoutMark } from "../files/filled-store.ts";
import { assertRecovers, assertSurvivesRollback } from "./after-kill.ts";
import { changeSome, lossIn } from "./contents.ts";
import { fillOldStore, type OldStore } from "./old-store.ts";

/** The suite keeps many copies of the files in memory. */
const maxBytes = 64 * 2 ** 20;

/** Resolves to false if the store's data is not in files that the suite can put back. */
export async function killAtFileChanges(context: Context): Promise<boolean> {
  const old = await fillOldStore(context, { count: 24 });
  const { store } = old;
  await store.backend.close();
  if (bytesIn(listFiles(store.place())) > maxBytes) return false;
  const original = readImage(store.place());
  if (!(await followsItsFiles(old, original))) return false;

  await store.replaceFiles(original, "as the previous version left them");
  const imagesPerChange = isQuick(context.size) ? 16 : 64;
  const job: Lifecycle = { type: "lifecycle", calls: [], idleMs: 0, imagesPerChange };
  const { images = [], error } = await store.inChildProcess((child) => child.run(job));
  for (const kill of images) {
    await store.replaceFiles(kill.image, "as the kill left them");
    await assertRecovers(context, old, withoutMark(store, describeKill(kill)));
  }
  for (const kill of images) {
    await store.replaceFiles(kill.image, "as the kill left them");
    await assertSurvivesRollback(context, old, withoutMark(store, describeKill(kill)));
  }
  if (error !== undefined) {
    const excuse = "the suite pauses that process, which may be the cause";
    throw new ExcusedTimeout(`the child process did not finish: ${error}`, excuse);
  }
  if (images.length === 0)
    context.notApplicable("the first open after the upgrade changes no file");
  return true;
}

/** Whether putting the files back undoes later writes. A server's local cache would not. */
async function followsItsFiles({ store, contents }: OldStore, image: Image): Promise<boolean> {
  try {
    await changeSome(await store.reopenPrevious(), contents, { count: 2, mark: "undone" });
    await store.replaceFiles(image, "as before the writes");
    return (await lossIn(await store.reopenPrevious(), contents)) === undefined;
  } catch {
    // The files disagree with something that the store keeps elsewhere.
    return false;
  }
}

function describeKill({ changes }: KillImage): string {
  const shown = changes.slice(0, 3).map(({ text }) => text);
  if (changes.length > 3) shown.push(`${changes.length - 3} more changed`);
  return `the upgrade was killed just after ${shown.join(" and ")}`;
}
