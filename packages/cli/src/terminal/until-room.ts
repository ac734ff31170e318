/** Limits the output that waits in memory for a slow reader. */

import { once } from "node:events";
import type { Writable } from "node:stream";

/**
 * This is far above the stream's own limit, because the API ends a watch that stops reading. A slow
 * script at the end of a pipe must still get a burst of changes, such as a restore.
 */
const maxBufferedBytes = 512 * 2 ** 20;

/** Resolves when `output` can take more, has failed, or the signal is aborted. */
export async function untilRoom(output: Writable, signal: AbortSignal): Promise<void> {
  if (output.writableLength <= maxBufferedBytes) return;
  // The stream's owner handles its errors.
  await once(output, "drain", { signal }).catch(() => {});
}
