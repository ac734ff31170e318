/** Merges the changes of all kinds into one stream, and lets callers wait for them. */

import { Readable } from "node:stream";
import { BackendError, type Position, type StoreChange } from "@engenho/sdk";

/** The reason of a gap after which acknowledged writes may be gone. */
export const restored = "the cluster was restored to an older state";

export class Feed {
  /** Counts events and loads: the `resourceVersion`s of different kinds arrive in no common order. */
  position: Position = 0n;
  /** Aborted while no stream is open. Watches run under it. */
  signal: AbortSignal = AbortSignal.abort();
  #ending = new AbortController();
  #stream: Readable | undefined;
  readonly #waiters = new Set<() => void>();
  readonly #timeoutMs: number;
  #isClosed = false;

  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
  }

  /** Begins a stream of events, which lasts until a gap, a failure or the signal. */
  open(signal: AbortSignal): Readable {
    signal.throwIfAborted();
    const stream = (this.#stream = new Readable({ objectMode: true, read() {} }));
    const ending = (this.#ending = new AbortController());
    this.signal = ending.signal;
    signal.addEventListener("abort", () => ending.abort());
    ending.signal.addEventListener("abort", () => stream.push(null));
    // The reader gets the error from its iterator.
    return stream.on("error", () => {});
  }

  emit(changes: readonly StoreChange[]): void {
    if (changes.length === 0) return;
    this.#stream?.push({ type: "changes", position: ++this.position, changes });
  }

  gap(reason: string): void {
    if (this.signal.aborted) return;
    this.#stream?.push({ type: "gap", reason, isOtherHistory: reason === restored });
    this.#ending.abort();
  }

  fail(error: Error): void {
    this.#stream?.destroy(error);
    this.#ending.abort();
  }

  /** Resolves to the position at which a condition holds. It is tested now and at each `wake`. */
  until(holds: () => boolean): Promise<Position> {
    if (holds()) return Promise.resolve(this.position);
    const { promise, resolve, reject } = Promise.withResolvers<Position>();
    const fail = (code: "timeout" | "closed", when: string): void =>
      reject(new BackendError(code, `no watch showed the change ${when}`, { outcome: "unknown" }));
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
