/** The signal that asks a command to end. */

import type { EventEmitter } from "node:events";

const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/** One Ctrl-C comes twice within so many milliseconds under `npm run` or `npx`: from the terminal, and handed on by them. */
const repeatMs = 1_000;

/** Calls `end` at a signal to this process. A later one is left to its default, which ends the process whatever it waits for. */
export function onFirstSignal(process: EventEmitter, end: () => void): void {
  const stopListening = (): void => {
    for (const signal of signals) process.off(signal, heard);
  };
  const heard = (): void => {
    end();
    setTimeout(stopListening, repeatMs).unref();
  };
  for (const signal of signals) process.on(signal, heard);
}
