/**
 * Reads several parts at a single point in time. Time limits stop one slow part from blocking
 * writes to the others.
 */

import { BackendError, type ReadOptions, type StoreBackend } from "@engenho/sdk";
import { unlessAborted } from "@engenho/sdk/internal";
import type { Gate } from "./gate.ts";
import { inPart } from "./report-error.ts";

/** How long a read waits for earlier writes. Later writes are blocked meanwhile. */
const waitTimeoutMs = 10_000;

/**
 * How long the parts may take to answer. It exceeds the SDK's own time limit, because a part's own
 * error is more specific.
 */
const readTimeoutMs = 30_000;

/** Reads one part. The signal in `options` combines the caller's signal with the time limit. */
type ReadPart<T> = (part: StoreBackend, options: ReadOptions) => Promise<T>;

/** Each part with its result. */
type Answers<T> = readonly (readonly [StoreBackend, T])[];

/**
 * @throws BackendError `timeout` if earlier writes or a part take too long. The lock is released in
 *   that case.
 */
export async function readParts<T>(
  gate: Gate,
  parts: readonly StoreBackend[],
  options: ReadOptions,
  read: ReadPart<T>,
): Promise<Answers<T>> {
  const pending = new Set(parts);
  const readAll = (given: ReadOptions): Promise<Answers<T>> =>
    Promise.all(
      parts.map(async (part) => {
        const answer = await read(part, given).catch((error: unknown) => {
          throw inPart(part, error);
        });
        pending.delete(part);
        return [part, answer] as const;
      }),
    );
  if (parts.length === 1) return readAll(options);

  const limit = new AbortController();
  const abortAfter = (ms: number, reason: () => string): ReturnType<typeof setTimeout> =>
    setTimeout(() => {
      const details = { outcome: "none" } as const;
      limit.abort(new BackendError("timeout", `${reason()} within ${ms} ms`, details));
    }, ms);
  let timer = abortAfter(waitTimeoutMs, () => "the writes before this read did not finish");
  const signal = AbortSignal.any([limit.signal, ...(options.signal ? [options.signal] : [])]);
  const task = (): Promise<Answers<T>> => {
    clearTimeout(timer);
    const names = (): string => [...pending].map(({ name }) => name).join(", ");
    timer = abortAfter(readTimeoutMs, () => `no answer from ${names()}`);
    return unlessAborted(readAll({ signal }), signal);
  };
  try {
    return await gate.run("read", task, signal);
  } catch (error) {
    throw limit.signal.aborted ? limit.signal.reason : error;
  } finally {
    clearTimeout(timer);
  }
}
