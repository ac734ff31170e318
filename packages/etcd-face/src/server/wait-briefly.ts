/** Waits for clients, of which a stalled one must not prevent a stop. */

import { setTimeout as sleep } from "node:timers/promises";

const pollMs = 5;

/** Resolves once the condition holds, or after `maxMs` of real time. */
export async function waitBriefly(maxMs: number, isDone: () => boolean): Promise<void> {
  const deadline = AbortSignal.timeout(maxMs);
  while (!isDone() && !deadline.aborted) await sleep(pollMs);
}
