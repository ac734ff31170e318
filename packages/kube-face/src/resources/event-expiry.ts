/** Deletes old Events, or tells the operator once that they are piling up. */

import { BackendError } from "@engenho/sdk";
import type { CachedObject } from "../cache/cached-object.ts";
import { builtInKind } from "../kinds/built-in-kinds.ts";
import { listAt, textAt } from "../values/read.ts";
import { hasFinalizers } from "./finalizers.ts";
import type { ObjectStore } from "./object-store.ts";
import { removeObject } from "./persist.ts";

const eventKind = builtInKind("Event");
/** This many Events are a pile. */
const manyEvents = 1_000;
/** The longest time between two rounds. A short lifetime shortens it. */
const longestPauseMs = 10_000;
/** Concurrent deletes share a commit, and this many leave room for clients' writes. */
const concurrency = 16;

export class EventExpiry {
  readonly #store: ObjectStore;
  /** When this server first saw each revision of an Event that has no time of its own. */
  readonly #firstSeen = new WeakMap<CachedObject, number>();
  #timer: NodeJS.Timeout | undefined;
  #isClosed = false;

  constructor(
    store: ObjectStore,
    ttlMs: number | undefined,
    log: ((line: string) => void) | undefined,
  ) {
    this.#store = store;
    if (store.managementOf(eventKind, undefined) !== undefined) return;
    if (ttlMs !== undefined) this.#repeat(() => this.#expire(ttlMs), ttlMs / 2);
    else if (log !== undefined) this.#repeat(() => this.#warnOfPile(log), 1_000);
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer);
  }

  /** A round that fails is tried again. The monitor reports the outage. */
  #repeat(round: () => Promise<void>, pauseMs: number): void {
    if (this.#isClosed) return;
    const run = async (): Promise<void> => {
      await round().catch(() => {});
      this.#repeat(round, pauseMs);
    };
    this.#timer = setTimeout(() => void run(), Math.min(pauseMs, longestPauseMs)).unref();
  }

  async #warnOfPile(log: (line: string) => void): Promise<void> {
    if (this.#store.backend.resourceCount() < manyEvents) return;
    const { size } = await this.#store.cacheOf(eventKind);
    if (size < manyEvents || this.#isClosed) return;
    log(`warning: the store keeps its ${size} Events for good: --event-ttl 1h deletes old ones`);
    this.close();
  }

  async #expire(ttlMs: number): Promise<void> {
    const cache = await this.#store.cacheOf(eventKind);
    const expired = [...cache.values()].filter(
      (event) =>
        event.management === undefined &&
        !hasFinalizers(event.stored) &&
        this.#updatedAt(event) + ttlMs <= Date.now(),
    );
    const queue = expired.values();
    const work = async (): Promise<void> => {
      for (const event of queue) if (!this.#isClosed) await this.#remove(event);
    };
    await Promise.all(expired.slice(0, concurrency).map(work));
  }

  /** The delete is conditional, so an Event that has recurred in the meantime stays. */
  async #remove(event: CachedObject): Promise<void> {
    try {
      await removeObject(this.#store, eventKind, event);
    } catch (error) {
      if (!BackendError.is(error, "conflict") && !BackendError.is(error, "not_found")) throw error;
    }
  }

  #updatedAt(event: CachedObject): number {
    const { stored } = event;
    const times = [
      textAt(stored, "metadata", "creationTimestamp"),
      ...listAt(stored, "metadata", "managedFields").map((entry) => textAt(entry, "time")),
      textAt(stored, "lastTimestamp"),
      textAt(stored, "eventTime"),
      textAt(stored, "series", "lastObservedTime"),
    ]
      .map((text) => Date.parse(text ?? ""))
      .filter((time) => time <= Date.now());
    // Timestamps are cut to whole seconds, and an Event must not go early.
    if (times.length > 0) return Math.max(...times) + 1_000;
    return this.#firstSeen.getOrInsert(event, Date.now());
  }
}
