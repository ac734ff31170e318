/** Handles the first signal that asks the process to stop. */

import type { EventEmitter } from "node:events";

export const stopSignals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/**
 * Under `npm run` and `npx`, one Ctrl-C arrives twice: from the terminal and forwarded by npm.
 * Signals this close count as one.
 */
const repeatMs = 1_000;

/**
 * Calls `end` on the first signal. A later signal gets the default behaviour, which terminates the
 * process at once.
 */
export function onFirstSignal(process: EventEmitter, end: () => void): void {
  const stopListening = (): void => {
    for (const signal of stopSignals) process.off(signal, onSignal);
  };
  const onSignal = (): void => {
    end();
    setTimeout(stopListening, repeatMs).unref();
  };
  for (const signal of stopSignals) process.on(signal, onSignal);
}
