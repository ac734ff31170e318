/** Lets a driver store many queued writes with one call. */

import { BackendError, type ResourceRef } from "../contract/index.ts";
import { nextTurn } from "./async/next-turn.ts";
import type { Driver, Expected, Written } from "./driver.ts";
import { observed } from "./observed.ts";
import type { StoredEntry } from "./stored-entry.ts";

/** One write of a batch. No two writes of a batch have the same reference. */
export interface BatchedWrite {
  /** The resource. */
  readonly ref: ResourceRef;
  /** The entry to store, or undefined to remove the resource. */
  readonly entry: StoredEntry | undefined;
  /** What this write must find in the system. */
  readonly expected: Expected;
}

interface QueuedWrite extends PromiseWithResolvers<Written> {
  readonly write: BatchedWrite;
  readonly signal: AbortSignal | undefined;
}

/**
 * Returns a driver's `put`, `remove` and `maxConcurrentWrites`. One batch is in flight at a time,
 * and the writes that arrive meanwhile share the next one. A lone write is sent at once.
 *
 * @param writeMany Stores a batch, and returns one result for each write, in the same order. A
 *   write whose `expected` does not match is left out, and its result is `"conflict"`. An error
 *   fails the whole batch, so its `outcome` must be true of every write.
 * @throws TypeError for an invalid argument.
 *
 * @example
 * const driver = withPolling({ load, ...batchWrites(writeMany), close }, { latest, readAfter });
 */
export function batchWrites(
  writeMany: (writes: readonly BatchedWrite[]) => Promise<readonly (Written | "conflict")[]>,
  limits: {
    /** The most writes in a batch. Default: 256. */
    readonly maxWrites?: number | undefined;
    /** The most envelope bytes in a batch. A larger write is sent alone. Default: 4 MiB. */
    readonly maxBytes?: number | undefined;
  } = {},
): Pick<Driver, "put" | "remove" | "maxConcurrentWrites"> {
  const { maxWrites = 256, maxBytes = 4 * 1024 * 1024 } = limits;
  if (typeof writeMany !== "function") throw new TypeError("writeMany must be a function");
  if (![maxWrites, maxBytes].every((limit) => Number.isInteger(limit) && limit > 0))
    throw new TypeError("maxWrites and maxBytes must be positive integers");
  const send = observed("writeMany", writeMany);
  const queue: QueuedWrite[] = [];
  let isRunning = false;

  function enqueue(write: BatchedWrite, signal: AbortSignal | undefined): Promise<Written> {
    const result = Promise.withResolvers<Written>();
    queue.push({ ...result, write, signal });
    // Start in a microtask, so that writes that were called together share the first batch.
    if (!isRunning) void Promise.resolve().then(run);
    isRunning = true;
    return result.promise;
  }

  async function run(): Promise<void> {
    for (let batch = takeBatch(); batch.length > 0; batch = takeBatch()) {
      try {
        settle(batch, await send(batch.map(({ write }) => write)));
      } catch (error) {
        for (const { reject } of batch) reject(error);
      }
      // Callers of a batch usually write again at once. Wait one turn so they share the next batch.
      if (queue.length > 0) await nextTurn();
    }
    isRunning = false;
  }

  function takeBatch(): readonly QueuedWrite[] {
    const batch: QueuedWrite[] = [];
    let bytes = 0;
    for (let next = queue[0]; next !== undefined && batch.length < maxWrites; next = queue[0]) {
      if (next.signal?.aborted === true) {
        next.reject(new BackendError("aborted", "the write was cancelled before it was sent"));
      } else {
        bytes += next.write.entry?.envelope.length ?? 0;
        if (bytes > maxBytes && batch.length > 0) break;
        batch.push(next);
      }
      queue.shift();
    }
    return batch;
  }

  return {
    put: (entry, expected, signal) => enqueue({ ref: entry.ref, entry, expected }, signal),
    remove: (ref, expected, signal) => enqueue({ ref, entry: undefined, expected }, signal),
    // One batch is in flight while the next one fills.
    maxConcurrentWrites: 2 * maxWrites,
  };
}

function settle(batch: readonly QueuedWrite[], results: readonly (Written | "conflict")[]): void {
  if (results?.length !== batch.length || !Array.from(results).every(isResult)) {
    const reason = `writeMany must return an object or "conflict" for each write of a batch, which had ${batch.length}`;
    throw new BackendError("internal", reason);
  }
  // With `previous`, the SDK would publish one write as everything that happened at its position.
  const positions = results
    .filter((result) => result !== "conflict")
    .map(({ position }) => position);
  const isShared = new Set(positions).size < positions.length;
  for (const [index, result] of results.entries()) {
    if (result === "conflict") batch[index]?.reject(mismatch());
    else if (!isShared) batch[index]?.resolve(result);
    else batch[index]?.resolve({ ...result, previous: undefined, previousCommitId: undefined });
  }
}

function isResult(value: unknown): boolean {
  if (value === "conflict") return true;
  return typeof value === "object" && value !== null && !(value instanceof Error);
}

function mismatch(): BackendError {
  return new BackendError(
    "conflict",
    "revision mismatch: the resource was modified; read it again and retry",
  );
}
