/** Runs a background task regularly. */

import type { Clock } from "@engenho/sdk";

/** Waits `ms` before each run, so runs never overlap. Returns a function that stops it. */
export function repeat(
  clock: Clock,
  ms: number,
  task: () => Promise<void> | void,
  onError: (error: unknown) => void,
): () => void {
  let isStopped = false;
  const run = async (): Promise<void> => {
    try {
      await task();
    } catch (error) {
      if (!isStopped) onError(error);
    }
    if (!isStopped) timer = clock.setTimeout(() => void run(), ms);
  };
  let timer = clock.setTimeout(() => void run(), ms);
  return () => {
    isStopped = true;
    clock.clearTimeout(timer);
  };
}
