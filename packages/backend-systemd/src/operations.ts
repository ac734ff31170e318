/** Orders, limits and retries the operations that change units. */

import { setTimeout as sleep } from "node:timers/promises";
import { BackendError } from "@engenho/sdk";
import { fileError } from "@engenho/sdk/internal";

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

/**
 * Retries an operation, with growing pauses, until it succeeds or the signal is aborted. A denial
 * is thrown, because it would only be repeated.
 */
export async function retryUntilAborted(
  operation: () => Promise<void>,
  signal: AbortSignal,
  onFailure?: (error: BackendError) => void,
): Promise<void> {
  for (let pauseMs = 50; ; pauseMs = Math.min(2 * pauseMs, 10_000)) {
    try {
      return await operation();
    } catch (error) {
      const failure = fileError(error, "update the unit in systemd");
      if (signal.aborted || failure.code === "permission_denied") throw failure;
      onFailure?.(failure);
      await sleep(pauseMs, undefined, { signal }).catch(() => undefined);
    }
  }
}

/**
 * Finishes the deletes that an earlier handle left, for at most this time. One that is denied must
 * not keep the store from opening, so it is reported to the process and left for root.
 */
export async function finishDeletes(
  names: readonly string[],
  remove: (name: string) => Promise<void>,
  timeoutMs: number,
): Promise<void> {
  const removeOrWarn = (name: string): Promise<void> =>
    remove(name).catch((error: unknown) => {
      if (!BackendError.is(error, "permission_denied")) throw error;
      process.emitWarning(`${name}: its delete is unfinished: ${error.reason}`, {
        code: "ENGENHO_UNFINISHED_DELETE",
      });
    });
  await endsWithin(inBatches(names, removeOrWarn), timeoutMs);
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
