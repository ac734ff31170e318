/** Polls until a condition holds. */

import { setTimeout as sleep } from "node:timers/promises";

/**
 * Calls `poll` every 25 ms, and returns its first result that is not undefined.
 *
 * @param what Describes what is awaited, for the error message. A function is called at the
 *   timeout.
 * @throws Error After `timeoutMs`.
 */
export async function until<Result>(
  what: string | (() => string),
  poll: () => Promise<Result | undefined>,
  timeoutMs = 30_000,
): Promise<Result> {
  const deadline = performance.now() + timeoutMs;
  for (;;) {
    const result = await poll();
    if (result !== undefined) return result;
    if (performance.now() > deadline) {
      const awaited = typeof what === "string" ? what : what();
      throw new Error(`waited ${timeoutMs} ms for ${awaited}`);
    }
    await sleep(25);
  }
}
