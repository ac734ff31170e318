/** Merges the changes of all kinds into one stream, and lets callers wait for a change. */

import { Readable } from "node:stream";
import { BackendError, type Position, type StoreChange } from "@engenho/sdk";

export class Feed {
  /**
   * Counts events and loads. A `resourceVersion` cannot be the position, because kinds arrive in no
   * common order.
   */
  position: Position = 0n;
  /** Aborted whenever no stream is open. Watches end with it. */
  signal: AbortSignal = AbortSignal.abort();
  #ending = new AbortController();
  #stream: Readable | undefined;
  readonly #waiters = new Set<() => void>();
  readonly #timeoutMs: number;
  #isClosed = false;

  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
  }

  /** Opens a stream of events. It ends with a gap, a failure, or when the signal is aborted. */
  open(signal: AbortSignal): Readable {
    signal.throwIfAborted();
    const stream = new Readable({ objectMode: true, read() {} });
    const ending = new AbortController();
    this.#stream = stream;
    this.#ending = ending;
    this.signal = ending.signal;
    signal.addEventListener("abort", () => ending.abort());
    ending.signal.addEventListener("abort", () => stream.push(null));
    // The reader gets errors from its iterator. Without a listener they would crash the process.
    return stream.on("error", () => {});
  }

  emit(changes: readonly StoreChange[]): void {
    if (changes.length === 0) return;
    this.#stream?.push({ type: "changes", position: ++this.position, changes });
  }

  /**
   * Reports that changes were missed, which makes the SDK load the store again.
   *
   * @param isOtherHistory True if the cluster went back to an older state, so that acknowledged
   *   writes may be lost.
   */
  gap(reason: string, isOtherHistory = false): void {
    if (this.signal.aborted) return;
    this.#stream?.push({ type: "gap", reason, isOtherHistory });
    this.#ending.abort();
  }

  fail(error: Error): void {
    this.#stream?.destroy(error);
    this.#ending.abort();
  }

  /**
   * Resolves to the first position at which the condition holds. It is tested now and at each
   * `wake`.
   */
  until(holds: () => boolean): Promise<Position> {
    if (holds()) return Promise.resolve(this.position);
    const { promise, resolve, reject } = Promise.withResolvers<Position>();
    const fail = (code: "timeout" | "closed", when: string): void => {
      const reason = `the cluster's watch did not report the change ${when}`;
      reject(new BackendError(code, reason, { outcome: "unknown" }));
    };
    const timer = setTimeout(fail, this.#timeoutMs, "timeout", `within ${this.#timeoutMs} ms`);
    const test = (): void => {
      if (holds()) resolve(this.position);
      else if (this.#isClosed) fail("closed", "before the backend was closed");
    };
    this.#waiters.add(test);
    test();
    return promise.finally(() => {
      clearTimeout(timer);
      this.#waiters.delete(test);
    });
  }

  wake(): void {
    for (const test of this.#waiters) test();
  }

  close(): void {
    this.#isClosed = true;
    this.wake();
  }
}

/** The reason of a gap after which acknowledged writes may be lost. */
export const clusterRestored = "the cluster was restored to an older state";
