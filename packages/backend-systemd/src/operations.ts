/** Orders, limits and retries the operations that change units. */

import { setTimeout as sleep } from "node:timers/promises";

/**
 * How many resources are processed at once when a store opens. Each needs a few calls to systemd.
 */
const batchSize = 32;

/** Runs one operation at a time for each name. */
export class OperationQueue {
  /** The last queued operation of each name. */
  readonly #queues = new Map<string, Promise<unknown>>();

  isBusy(name: string): boolean {
    return this.#queues.has(name);
  }

  enqueue<Result>(name: string, operation: () => Promise<Result>): Promise<Result> {
    const result = (this.#queues.get(name) ?? Promise.resolve()).then(operation);
    const settled = result
      .catch(() => undefined)
      .then(() => {
        if (this.#queues.get(name) === settled) this.#queues.delete(name);
      });
    this.#queues.set(name, settled);
    return result;
  }
}

/** Retries an operation, with growing pauses, until it succeeds or the signal is aborted. */
export async function retryUntilAborted(
  operation: () => Promise<void>,
  signal: AbortSignal,
): Promise<void> {
  for (let pauseMs = 50; ; pauseMs = Math.min(2 * pauseMs, 10_000)) {
    try {
      return await operation();
    } catch (error) {
      if (signal.aborted) throw error;
      await sleep(pauseMs, undefined, { signal }).catch(() => undefined);
    }
  }
}

/** Whether the work ends within the time limit. If not, it continues in the background. */
export async function endsWithin(work: Promise<unknown>, timeoutMs: number): Promise<boolean> {
  const timeout = Promise.withResolvers<boolean>();
  const timer = setTimeout(() => timeout.resolve(false), timeoutMs);
  try {
    return await Promise.race([work.then(() => true), timeout.promise]);
  } finally {
    clearTimeout(timer);
  }
}

export async function inBatches<Item>(
  items: readonly Item[],
  handle: (item: Item) => Promise<unknown>,
): Promise<void> {
  for (let start = 0; start < items.length; start += batchSize)
    await Promise.all(items.slice(start, start + batchSize).map(handle));
}
