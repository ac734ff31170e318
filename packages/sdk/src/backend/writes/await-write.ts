/** Lets a caller stop waiting for a write that may still be running. */

import { BackendError } from "../../contract/index.ts";

/** The state of one queued write, shared by the caller's side and the side that executes it. */
export class WriteTicket {
  /** Whether the write may have reached the system. */
  wasSent = false;
  /** Whether the caller has stopped waiting. */
  isAbandoned = false;

  /** Call this before any step that has an effect. */
  throwIfAbandoned(): void {
    if (this.isAbandoned)
      throw new BackendError("aborted", "the write was cancelled before it began");
  }
}

/**
 * Fires when `close` stops waiting. It is cheaper than an AbortSignal to add and remove a listener
 * per write.
 */
export class Deadline {
  readonly #listeners = new Set<() => void>();

  add(listener: () => void): void {
    this.#listeners.add(listener);
  }

  delete(listener: () => void): void {
    this.#listeners.delete(listener);
  }

  /** Calls all current listeners. */
  pass(): void {
    for (const listener of [...this.#listeners]) listener();
  }
}

/** Settles with the write's result, unless the caller aborts or `closeTimeoutMs` expires first. */
export function awaitWrite<T>(
  result: Promise<T>,
  ticket: WriteTicket,
  signal: AbortSignal | undefined,
  closeDeadline: Deadline,
): Promise<T> {
  return new Promise((resolve, reject) => {
    const stop = (): void => {
      signal?.removeEventListener("abort", onAbort);
      closeDeadline.delete(onDeadline);
    };
    const giveUp = (code: "aborted" | "closed", event: string): void => {
      stop();
      ticket.isAbandoned = true;
      const outcome = ticket.wasSent ? "unknown" : "none";
      const effect = ticket.wasSent ? "the write may have happened" : "nothing was written";
      const timeLimit = code === "closed" ? "closeTimeoutMs" : undefined;
      const details = { outcome, timeLimit, cause: signal?.reason } as const;
      reject(new BackendError(code, `${event}; ${effect}`, details));
    };
    const onAbort = (): void => giveUp("aborted", "the caller's signal was aborted");
    const onDeadline = (): void =>
      giveUp("closed", "the backend was closed before the system answered");
    signal?.addEventListener("abort", onAbort);
    closeDeadline.add(onDeadline);
    result.then(
      (value) => {
        stop();
        resolve(value);
      },
      (error: unknown) => {
        stop();
        reject(error);
      },
    );
  });
}
