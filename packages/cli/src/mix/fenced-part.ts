/**
 * Lets a part's answer count only if its record is unchanged afterwards. A write therefore either
 * precedes a move, which takes it along, or is not acknowledged.
 */

import { setTimeout as sleep } from "node:timers/promises";
import {
  BackendError,
  type ReadOptions,
  type StoreBackend,
  systemClock,
  type Watch,
  type WatchEvent,
  wrapBackend,
} from "@engenho/sdk";
import { settledWithin, unlessAborted } from "@engenho/sdk/internal";
import { type Fence, retryMs } from "./fence.ts";
import type { Part } from "./part.ts";
import { Sequence } from "./sequence.ts";

/** How long `close` waits for accepted writes. The SDK uses the same limit. */
const closeTimeoutMs = 10_000;

export class FencedPart {
  readonly store: StoreBackend;
  readonly #fence: Fence;
  readonly #part: Part;
  /** Keeps the order of the writes that have to wait. */
  readonly #sequence = new Sequence();
  /** The writes that may still need to read the record. */
  readonly #unconfirmed = new Set<Promise<unknown>>();

  /** @param inner The part's store, or another view of it. */
  constructor(fence: Fence, part: Part, inner: StoreBackend = part.store) {
    const kinds = inner.kinds?.bind(inner);
    this.#fence = fence;
    this.#part = part;
    this.store = wrapBackend(inner, {
      apply: (format, body, options) => {
        const bytes = this.#canWriteNow ? body : copyOf(body);
        return this.#write(() => inner.apply(format, bytes, options), options);
      },
      delete: (ref, options) => this.#write(() => inner.delete(ref, options), options),
      restore: (snapshot, options) => {
        const bytes = copyOf(snapshot);
        // A restore writes the record as it was last read.
        const admitted = part.read().then(() => fence.admit(part, true));
        return this.#writeAfter(admitted, () => inner.restore(bytes, options), options);
      },
      get: (ref, format, options) => this.#read(() => inner.get(ref, format, options), options),
      list: (kind, namespace, format, options) =>
        this.#read(() => inner.list(kind, namespace, format, options), options),
      snapshot: (options) => this.#read(() => inner.snapshot(options), options),
      kinds: kinds && ((options) => this.#read(() => kinds(options), options)),
      watch: async (kind, namespace, format, options) => {
        const watch = await inner.watch(kind, namespace, format, options);
        try {
          // Opening has brought the cache up to date, so only now does it show a change.
          await this.#read(async () => {}, options);
        } catch (error) {
          await watch.close();
          throw error;
        }
        return fence.covers(part) ? this.#fencedWatch(watch, options?.signal) : watch;
      },
      close: async () => {
        if (this.#unconfirmed.size > 0)
          await settledWithin(systemClock, Promise.allSettled(this.#unconfirmed), closeTimeoutMs);
        await inner.close();
      },
    });
  }

  /** Resolves when the part has received every write so far. */
  flushed(): Promise<void> {
    return this.#sequence.run(async () => {});
  }

  get #canWriteNow(): boolean {
    return this.#sequence.isIdle && this.#fence.admits(this.#part, true);
  }

  #read<T>(call: () => Promise<T>, options: ReadOptions | undefined): Promise<T> {
    const send = (changes: number): Promise<T> =>
      this.#checked(call(), changes, "none", () => this.#read(call, options));
    return this.#fence.admits(this.#part, false)
      ? send(this.#part.changes)
      : withoutEffect(this.#fence.admit(this.#part, false), options).then(send);
  }

  #write<T>(call: () => Promise<T>, options: ReadOptions | undefined): Promise<T> {
    const part = this.#part;
    if (!this.#canWriteNow) return this.#writeAfter(this.#fence.admit(part, true), call, options);
    const result = this.#checked(call(), part.changes, "unknown", unacknowledged);
    const needsRead = this.#fence.covers(part) && part.matchesCache === undefined;
    return needsRead ? this.#beforeClose(result) : result;
  }

  #writeAfter<T>(
    admitted: Promise<number>,
    call: () => Promise<T>,
    options: ReadOptions | undefined,
  ): Promise<T> {
    const waiting = withoutEffect(admitted, options);
    // The error is reported when the write has its turn.
    waiting.catch(() => {});
    const sent = this.#sequence.run(async () => {
      const changes = await waiting;
      return { result: this.#checked(call(), changes, "unknown", unacknowledged) };
    });
    return this.#beforeClose(sent.then(({ result }) => result));
  }

  #beforeClose<T>(write: Promise<T>): Promise<T> {
    this.#unconfirmed.add(write);
    return write.finally(() => this.#unconfirmed.delete(write));
  }

  /** @param outcome Of the error if the record cannot be read. */
  #checked<T>(
    answer: Promise<T>,
    changes: number,
    outcome: "none" | "unknown",
    onChange: () => Promise<T>,
  ): Promise<T> {
    const part = this.#part;
    if (!this.#fence.covers(part)) return answer;
    const confirm = async (): Promise<T> => {
      const isUnchanged = await part.isUnchanged(changes).catch((cause: unknown) => {
        throw withOutcome(cause, outcome);
      });
      return isUnchanged ? answer : onChange();
    };
    return answer.then(
      (value) => (part.changes === changes && part.matchesCache === true ? value : confirm()),
      // These two errors are answers about the resource, which may have moved.
      (error: unknown) =>
        BackendError.is(error, "not_found") || BackendError.is(error, "conflict")
          ? confirm()
          : answer,
    );
  }

  /** Holds events back during a restore, and ends before a move's deletes are reported. */
  #fencedWatch(watch: Watch, signal: AbortSignal | undefined): Watch {
    const events = watch[Symbol.asyncIterator]();
    const sequence = new Sequence();
    const end = { done: true, value: undefined } as const;
    let isClosed = false;
    const close = (): Promise<void> => {
      isClosed = true;
      return watch.close();
    };
    const next = async (): Promise<IteratorResult<WatchEvent>> => {
      const step = await events.next();
      while (step.done !== true) {
        // A face expects its watch to have every event that a read has seen, so none may lag.
        const { reopened } = this.#fence;
        if (await this.#mayReport(step.value, reopened)) break;
        if (isClosed || signal?.aborted === true || this.#fence.isClosed) return end;
        await sleep(retryMs, undefined, { signal: reopened }).catch(() => {});
      }
      return step;
    };
    return {
      [Symbol.asyncIterator]: () => ({
        next: () => sequence.run(next),
        return: () => close().then(() => end),
      }),
      close,
      [Symbol.asyncDispose]: close,
    };
  }

  async #mayReport({ type }: WatchEvent, reopened: AbortSignal): Promise<boolean> {
    const part = this.#part;
    try {
      // A bookmark after a reset also says that the resources which were not replayed are gone.
      const showsAbsence = type === "deleted" || type === "bookmark";
      if (showsAbsence && part.matchesCache === undefined) await part.read();
      if (!this.#fence.admits(part, false))
        await unlessAborted(this.#fence.admit(part, false), reopened);
      return true;
    } catch {
      // Calls and the diagnostics report the reason.
      return false;
    }
  }
}

/** The caller may reuse its buffer at once. The store itself rejects any other type. */
function copyOf(bytes: Uint8Array): Uint8Array {
  return bytes instanceof Uint8Array ? new Uint8Array(bytes) : bytes;
}

async function withoutEffect<T>(waiting: Promise<T>, options: ReadOptions | undefined): Promise<T> {
  try {
    return await unlessAborted(waiting, options?.signal);
  } catch (cause) {
    throw withOutcome(cause, "none");
  }
}

function withOutcome(cause: unknown, outcome: "none" | "unknown"): BackendError {
  const { code, reason, retryable } = BackendError.from(cause);
  // A caller would take `conflict` for an answer about its resource.
  const reported = code === "conflict" ? "unavailable" : code;
  return new BackendError(reported, reason, { retryable, outcome, cause });
}

async function unacknowledged(): Promise<never> {
  const reason = "another command changed the mix during this write: read the resource, and retry";
  throw new BackendError("unavailable", reason, { outcome: "unknown" });
}
