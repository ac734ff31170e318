/** Polling hides an object plugin's `watch` that never yields. The contract allows such a watch. */

import { rejection, warn } from "../../checks/assertions.ts";
import { applyNamed } from "../../checks/fixtures/apply-manifests.ts";
import type { Context } from "../../stores/context.ts";
import { waitUntil } from "../../stores/timing/deadline.ts";
import { resultTimeoutMs } from "../../stores/timing/result-timeout.ts";
import { watchSilenceOf } from "./object-hooks.ts";

/** Warns if `watch` yields nothing for the objects that the action creates. */
export async function warnOfSilentWatch(
  context: Context,
  createObjects: () => Promise<void>,
): Promise<void> {
  // This asks about the SDK's own stream, because a client may not support a second one.
  const isSilent = watchSilenceOf(context.backend);
  // What it has yielded so far may be only the server's confirmation of the watch.
  isSilent?.({ reset: true });
  await createObjects();
  if (isSilent?.() !== true) return;
  // A server may leave out a client's own writes.
  if (context.subject.reopen !== undefined)
    await rejection(context.openAgain().then((other) => applyNamed(other, "watched")));
  await waitUntil(() => !isSilent(), resultTimeoutMs());
  if (isSilent())
    warn(
      "watch",
      "`watch` yielded nothing while objects were created, so events wait for the next poll: check which keys it watches, and that the server sends notifications",
    );
}
