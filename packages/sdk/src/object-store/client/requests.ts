/** The four calls of the author's ObjectStore, with checks of their results. */

import type { Clock } from "../../backend/async/clock.ts";
import { BackendError } from "../../contract/index.ts";
import { isBytes } from "../../contract/is-bytes.ts";
import type { HistoryGuard, Reader } from "./history-guard.ts";
import type { ObjectStore } from "../object-store.ts";
import { type Check, Sender } from "./sender.ts";

/** A large transfer gets more time, at 100 kB per second. */
const slowestBytesPerMs = 100;

/** Checks read the same few objects again. A smaller one needs no more than a second. */
const rememberedSizes = 16;
const leastRememberedBytes = 100_000;

const keysPerRemove = 1_000;
const slowestMsPerRemovedKey = 20;

export class Requests implements Reader {
  readonly maxObjectBytes: number;
  readonly #objects: ObjectStore;
  readonly #clock: Clock;
  readonly #sender: Sender;
  /** The sizes of the last large objects, so that reading one again does not time out again. */
  readonly #sizes = new Map<string, number>();

  constructor(objects: ObjectStore, clock: Clock) {
    this.maxObjectBytes = objects.maxObjectBytes ?? Infinity;
    this.#objects = objects;
    this.#clock = clock;
    this.#sender = new Sender(clock, (check) => this.#readerFor(check));
  }

  /**
   * Grows whenever the server may have been replaced: at each failed attempt, and at `endEpoch`.
   * What was read in one epoch says nothing about the server of the next.
   */
  get epoch(): number {
    return this.#sender.epoch;
  }

  /** Counts a sign of a failover that no call has shown, such as the end of an idle connection. */
  endEpoch(): void {
    this.#sender.epoch++;
  }

  /** Returns the epoch in which a condition holds, or undefined if it does not. */
  async epochOf(condition: (reader: Reader) => Promise<boolean>): Promise<number | undefined> {
    const check: Check = { pauseMs: 0 };
    return (await condition(this.#readerFor(check))) ? (check.epoch ?? this.epoch) : undefined;
  }

  async list(
    after: string,
    isEnough?: (keys: readonly string[]) => boolean,
    check?: Check,
  ): Promise<readonly string[]> {
    let found: readonly string[] = [];
    for (;;) {
      const cursor = found.at(-1) ?? after;
      const page = await this.#sender.send({
        method: "list",
        argument: `"${cursor}"`,
        run: (signal) => this.#objects.list(cursor, signal),
        check,
      });
      if (!Array.isArray(page?.keys)) throw misbehaved("list must return { keys, more }");
      const keys: readonly string[] = page.keys;
      const fresh = keys.filter((key) => key > cursor).sort();
      if (fresh.length > 0 && fresh.every((key) => typeof key !== "string"))
        throw misbehaved("list must return each key as a string");
      found = found.concat(fresh);
      if (page.more !== true || isEnough?.(found) === true) return found;
      if (fresh.length === 0)
        throw misbehaved("list returned more: true without a new key: continue from `after`");
    }
  }

  async get(key: string, likelyBytes = 0, check?: Check): Promise<Uint8Array | undefined> {
    const bytes = await this.#sender.send({
      method: "get",
      argument: `"${key}"`,
      run: (signal) => this.#objects.get(key, signal),
      extraMs: (this.#sizes.get(key) ?? likelyBytes) / slowestBytesPerMs,
      check,
    });
    if (bytes === undefined) return undefined;
    if (!isBytes(bytes))
      throw misbehaved("get must return a Uint8Array, or undefined for a missing object");
    this.#rememberSize(key, bytes);
    return bytes;
  }

  /** False may also mean that an earlier attempt succeeded. Only the object's content can tell. */
  async create(key: string, bytes: Uint8Array, guard?: HistoryGuard): Promise<boolean> {
    const isCreated = await this.#sender.send({
      method: "create",
      argument: `"${key}"`,
      run: (signal) => this.#objects.create(key, bytes, signal),
      extraMs: bytes.length / slowestBytesPerMs,
      guard,
    });
    if (typeof isCreated !== "boolean")
      throw misbehaved("create must return true, or false if the key exists");
    if (isCreated) this.#rememberSize(key, bytes);
    return isCreated;
  }

  async remove(keys: readonly string[], guard?: HistoryGuard): Promise<void> {
    for (let start = 0; start < keys.length; start += keysPerRemove) {
      const some = keys.slice(start, start + keysPerRemove);
      await this.#sender.send({
        method: "remove",
        argument: `["${some[0]}", …]`,
        run: (signal) => this.#objects.remove(some, signal),
        extraMs: some.length * slowestMsPerRemovedKey,
        guard,
      });
    }
  }

  /**
   * Runs a task for each index below `count`, at most `limit` at once. It starts none after one has
   * failed.
   */
  async inParallel<T>(
    count: number,
    limit: number,
    task: (index: number) => Promise<T>,
  ): Promise<T[]> {
    const results: T[] = [];
    let next = 0;
    const work = async (): Promise<void> => {
      try {
        for (let index = next++; index < count; index = next++) {
          results[index] = await task(index);
          // A transfer that has timed out beside others needs the whole link.
          if (next < count) await this.#sender.queue.untilEmpty();
        }
      } catch (error) {
        next = count;
        throw error;
      }
    };
    await Promise.all(Array.from({ length: Math.min(count, limit) }, work));
    return results;
  }

  now(): number {
    return this.#clock.now();
  }

  /** Resolves after a delay, or when the store closes. */
  pause(ms: number): Promise<void> {
    return this.#sender.pause(ms);
  }

  /** Aborts the calls in flight, and closes the client. */
  async close(): Promise<void> {
    await this.#sender.close();
    await this.#objects.close?.();
  }

  #readerFor(check: Check): Reader {
    return {
      list: (after, isEnough) => this.list(after, isEnough, check),
      get: (key) => this.get(key, 0, check),
    };
  }

  #rememberSize(key: string, { length }: Uint8Array): void {
    if (length < leastRememberedBytes) return;
    const [oldest = key] = this.#sizes.set(key, length).keys();
    if (this.#sizes.size > rememberedSizes) this.#sizes.delete(oldest);
  }
}

function misbehaved(rule: string): BackendError {
  return new BackendError("internal", `the object store's ${rule}`);
}
