/** Lets requests that are in flight be reported before a signal terminates the process. */

import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises";
import { stopSignals } from "./first-signal.ts";

/** A store that hangs must not keep the user waiting. */
const longestDelayMs = 3_000;

export async function delaySignals(
  work: (interruption: AbortSignal) => Promise<void>,
  log: (line: string) => void,
): Promise<void> {
  const interruption = new AbortController();
  const received = Promise.withResolvers<NodeJS.Signals>();
  const onSignal = (signal: NodeJS.Signals): void => {
    interruption.abort();
    received.resolve(signal);
  };
  for (const signal of stopSignals) process.on(signal, onSignal);
  const working = work(interruption.signal);
  const ended = Promise.allSettled([working]);
  await Promise.race([ended, received.promise]);
  // A signal that has arrived, but has not reached its listener yet, would be lost.
  await nextTurn();
  if (
    interruption.signal.aborted &&
    (await Promise.race([ended, sleep(longestDelayMs)])) === undefined
  )
    log(
      "engenho: interrupted before the store had answered, so more may have changed than is shown",
    );
  for (const signal of stopSignals) process.off(signal, onSignal);
  if (!interruption.signal.aborted) return await working;
  process.kill(process.pid, await received.promise);
  // The command must not go on until the signal arrives.
  await sleep(2 ** 31 - 1);
}
