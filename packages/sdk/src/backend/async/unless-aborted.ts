/** Races promises against abort signals. */

import { BackendError } from "../../contract/index.ts";

/** Settles like the promise, or rejects with `aborted` when the caller's signal is aborted. */
export function unlessAborted<T>(promise: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  return signal === undefined ? promise : orAborted(promise, signal, readAborted);
}

/** Settles like the promise, or rejects with the signal's reason when it is aborted. */
export function orReason<T>(promise: Promise<T>, signal: AbortSignal): Promise<T> {
  return orAborted(promise, signal, ({ reason }) => reason as unknown);
}

/** @throws BackendError `aborted` if the caller's signal is aborted. */
export function refuseAborted(signal: AbortSignal | undefined): void {
  if (signal?.aborted === true) throw readAborted(signal);
}

function readAborted({ reason }: AbortSignal): BackendError {
  return new BackendError("aborted", "the caller's signal was aborted; nothing was done", {
    cause: reason,
  });
}

/** Uses a removable listener. `Promise.race` would leak memory for as long as the signal lives. */
function orAborted<T>(
  promise: Promise<T>,
  signal: AbortSignal,
  errorOf: (signal: AbortSignal) => unknown,
): Promise<T> {
  return new Promise((resolve, reject) => {
    const abort = (): void => reject(errorOf(signal));
    signal.addEventListener("abort", abort);
    if (signal.aborted) abort();
    promise.then(resolve, reject).finally(() => signal.removeEventListener("abort", abort));
  });
}
