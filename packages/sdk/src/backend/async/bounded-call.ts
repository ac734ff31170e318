/** Calls a driver method with a time limit. */

import { BackendError } from "../../contract/index.ts";
import type { Clock } from "./clock.ts";
import { onProgress } from "./progress.ts";
import { Timeout } from "./timeout.ts";
import { orReason } from "./unless-aborted.ts";

/** The limits of one call. */
export interface Bounds {
  /** The method's name, for the error message. */
  readonly name: string;
  readonly clock: Clock;
  readonly timeoutMs: number;
  /** Cancels the call, which then rejects with this signal's reason. */
  readonly until: AbortSignal;
}

/**
 * Runs a call, and aborts the signal that it receives on timeout or cancellation.
 *
 * @throws BackendError `timeout`, or the abort reason of `until`.
 */
export async function boundedCall<T>(
  call: (signal: AbortSignal) => Promise<T>,
  { name, clock, timeoutMs, until }: Bounds,
): Promise<T> {
  until.throwIfAborted();
  const controller = new AbortController();
  const end = (): void => controller.abort(until.reason);
  const timeout = new Timeout(clock, timeoutMs, () => {
    const reason = `driver.${name} did not return within ${timeoutMs} ms`;
    const details = { outcome: "none", timeLimit: "feedTimeoutMs" } as const;
    controller.abort(new BackendError("timeout", reason, details));
  });
  until.addEventListener("abort", end);
  timeout.begin();
  onProgress(controller.signal, () => {
    if (timeout.isRunning) timeout.restart();
  });
  try {
    return await orReason(call(controller.signal), controller.signal);
  } finally {
    timeout.end();
    until.removeEventListener("abort", end);
  }
}
