/**
 * How long the author's calls were pending. A failure is explained after its store has been closed,
 * which settles many a call that had hung.
 */

import type { DriverCall } from "./driver-call.ts";

/** The times of one call, by `performance.now`. Each is Infinity until it has come. */
export interface Wait {
  readonly call: DriverCall;
  abortedMs: number;
  settledMs: number;
  /** When its handle first succeeded with the same method, in a call begun after the abort. */
  overtakenMs: number;
}

/** A call that settles sooner has not held up a check. */
export const longWaitMs = 1_000;

export class CallWaits {
  /** The pending calls, and those that took long. */
  readonly #waits = new Set<Wait>();
  readonly #aborted = new Set<Wait>();

  /** Returns the function to call once the call has settled. */
  begin(call: DriverCall, signal?: AbortSignal): () => void {
    const wait = { call, abortedMs: Infinity, settledMs: Infinity, overtakenMs: Infinity };
    const onAbort = (): void => {
      wait.abortedMs = performance.now();
      this.#aborted.add(wait);
    };
    if (call.handle !== undefined) this.#waits.add(wait);
    signal?.addEventListener("abort", onAbort);
    return () => {
      signal?.removeEventListener("abort", onAbort);
      wait.settledMs = performance.now();
      this.#aborted.delete(wait);
      if (wait.settledMs - call.startedMs < longWaitMs) this.#waits.delete(wait);
      if (call.thrown === undefined) this.#noteSuccess(call);
    };
  }

  /** The calls that were pending at this time, oldest first. */
  pendingAt(timeMs: number): Wait[] {
    return [...this.#waits].filter(
      ({ call, settledMs }) => call.startedMs <= timeMs && timeMs < settledMs,
    );
  }

  #noteSuccess({ handle, method, startedMs }: DriverCall): void {
    for (const wait of this.#aborted) {
      const isRepeat = wait.call.handle === handle && wait.call.method === method;
      if (!isRepeat || startedMs < wait.abortedMs) continue;
      wait.overtakenMs = performance.now();
      this.#aborted.delete(wait);
    }
  }
}
