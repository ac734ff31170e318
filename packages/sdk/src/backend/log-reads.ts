/** Calls the driver's `logs` method, and ends its streams when their reader or the store closes. */

import {
  BackendError,
  type LogOptions,
  type LogStream,
  type ResourceRef,
} from "../contract/index.ts";
import { orReason } from "./async/unless-aborted.ts";
import type { Driver } from "./driver.ts";
import { StoreFailedError } from "./driver-errors.ts";
import type { Lifecycle } from "./lifecycle.ts";
import { withoutEffect } from "./without-effect.ts";
import { wrongResult } from "./wrong-result.ts";

export class LogReads {
  readonly #logs: NonNullable<Driver["logs"]>;
  readonly #lifecycle: Lifecycle;
  readonly #open: Set<AbortController> = new Set();

  constructor(logs: NonNullable<Driver["logs"]>, lifecycle: Lifecycle) {
    this.#logs = logs;
    this.#lifecycle = lifecycle;
  }

  /** @param reported Adds the backend and the reference to an error that ends the stream. */
  async open(
    ref: ResourceRef,
    { signal: caller, ...selection }: LogOptions,
    reported: (error: BackendError) => BackendError,
  ): Promise<LogStream> {
    const ending = new AbortController();
    const cancel = (): void => ending.abort(new BackendError("aborted", "the call was aborted"));
    this.#open.add(ending);
    caller?.addEventListener("abort", cancel);
    ending.signal.addEventListener("abort", () => {
      this.#open.delete(ending);
      caller?.removeEventListener("abort", cancel);
    });
    if (caller?.aborted === true) cancel();
    try {
      ending.signal.throwIfAborted();
      const opening = Promise.resolve(this.#logs(ref, selection, ending.signal));
      const chunks = await orReason(opening, ending.signal);
      if (typeof chunks?.[Symbol.asyncIterator] !== "function")
        throw wrongResult("driver.logs", "an async iterable of Uint8Array", chunks);
      return logStream(chunks, ending, (error) => reported(this.#failure(error)));
    } catch (error) {
      ending.abort();
      throw this.#failure(error);
    }
  }

  /** Cancels pending calls and ends all streams. */
  close(): void {
    const closed = new BackendError("closed", "the backend was closed during the call");
    for (const ending of this.#open) ending.abort(closed);
  }

  #failure(error: unknown): BackendError {
    return withoutEffect(error instanceof StoreFailedError ? this.#lifecycle.fail(error) : error);
  }
}

/**
 * Wraps a driver's chunks so that `ending` ends a pending `next`, which an async generator does not
 * do.
 */
function logStream(
  chunks: AsyncIterable<Uint8Array>,
  ending: AbortController,
  failure: (error: unknown) => BackendError,
): LogStream {
  const { signal } = ending;
  const source = chunks[Symbol.asyncIterator]();
  const done = { done: true, value: undefined } as const;
  const release = async (): Promise<unknown> => source.return?.();
  // The reader has left, so an error from the driver's cleanup has no recipient.
  signal.addEventListener("abort", () => void release().catch(() => {}));
  const close = async (): Promise<void> => ending.abort();
  const iterator: AsyncIterator<Uint8Array> = {
    async next() {
      if (signal.aborted) return done;
      try {
        const result = await orReason(source.next(), signal);
        if (result.done === true) ending.abort();
        return result;
      } catch (error) {
        if (signal.aborted) return done;
        ending.abort();
        throw failure(error);
      }
    },
    async return() {
      ending.abort();
      return done;
    },
  };
  return { close, [Symbol.asyncDispose]: close, [Symbol.asyncIterator]: () => iterator };
}
