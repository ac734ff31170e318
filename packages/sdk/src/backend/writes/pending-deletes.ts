/**
 * Tracks deletes that the system has started but not finished. Until then, the resource is readable
 * but not writable.
 */

import { BackendError, type ResourceRef } from "../../contract/index.ts";
import { referenceKey } from "../../reference/index.ts";
import { StoreFailedError } from "../driver-errors.ts";
import type { Clock } from "../async/clock.ts";
import { pause } from "../async/sleep.ts";
import type { Lifecycle } from "../lifecycle.ts";
import { equalBytes } from "../cache/bytes.ts";
import type { Entry } from "../cache/entry.ts";
import type { PendingDelete, StoreState } from "../store-state.ts";
import { lookUp, type LookUpParts } from "./look-up.ts";

/** The first and the longest interval between polls of a pending delete, in milliseconds. */
const firstPauseMs = 50;
const longestPauseMs = 10_000;

/** Whether a driver's error reports a delete in progress. */
export function isPending(error: unknown): boolean {
  return BackendError.is(error) && error.outcome === "pending";
}

/** The dependencies of PendingDeletes. */
export interface PendingDeletesParts extends LookUpParts {
  readonly state: StoreState;
  readonly lifecycle: Lifecycle;
  readonly clock: Clock;
}

/** Polls each pending delete until the cache shows that it has finished. */
export class PendingDeletes {
  readonly #parts: PendingDeletesParts;
  readonly #ending = new AbortController();
  /** The resources for which `pollNow` has queued a poll. */
  readonly #polling = new Set<string>();

  constructor(parts: PendingDeletesParts) {
    this.#parts = parts;
    parts.lifecycle.whenFailed(() => this.close());
  }

  /** Starts tracking a delete. `entry` is undefined if the resource is corrupt. */
  add(ref: ResourceRef, entry: Entry | undefined): void {
    const pending = { ref, envelope: entry?.envelope };
    this.#parts.state.pendingDeletes.set(referenceKey(ref), pending);
    void this.#follow(pending);
  }

  /** Whether the cached resource is the one being deleted. */
  covers(ref: ResourceRef): boolean {
    const { cache, damage, pendingDeletes } = this.#parts.state;
    if (pendingDeletes.size === 0) return false;
    const pending = pendingDeletes.get(referenceKey(ref));
    if (pending === undefined) return false;
    const { envelope } = pending;
    const present = cache.get(ref);
    if (envelope === undefined) return present === undefined && damage.covers(ref);
    // Another client may have recreated it. Compare bytes, because marking it as deleted can change
    // its revision.
    return present !== undefined && equalBytes(present.envelope, envelope);
  }

  /** @throws BackendError `conflict`, retryable, if the resource is being deleted. */
  refuse(ref: ResourceRef): void {
    if (!this.covers(ref)) return;
    throw new BackendError("conflict", "the resource is being deleted", { retryable: true });
  }

  /**
   * Checks whether the delete has finished. Call it from this resource's queue. A change stream
   * makes this unnecessary.
   */
  async update(ref: ResourceRef): Promise<void> {
    const { driver, lifecycle } = this.#parts;
    if (driver.changes !== undefined || !this.covers(ref)) return;
    try {
      await lookUp(ref, this.#parts);
    } catch (error) {
      // Ignore other errors: the next poll tries again.
      if (error instanceof StoreFailedError) lifecycle.fail(error);
    }
  }

  /** Polls once ahead of the schedule, whose pauses grow to ten seconds. */
  pollNow(ref: ResourceRef): void {
    const key = referenceKey(ref);
    if (this.#ending.signal.aborted || this.#polling.has(key) || !this.covers(ref)) return;
    this.#polling.add(key);
    void this.#parts.queue.run(key, async () => {
      await this.update(ref);
      this.#polling.delete(key);
    });
  }

  /** Stops polling. */
  close(): void {
    this.#ending.abort();
  }

  async #follow(pending: PendingDelete): Promise<void> {
    const { queue, clock, state } = this.#parts;
    const { signal } = this.#ending;
    const { ref } = pending;
    const key = referenceKey(ref);
    const isLast = (): boolean => state.pendingDeletes.get(key) === pending;
    for (
      let ms = firstPauseMs;
      isLast() && this.covers(ref);
      ms = Math.min(2 * ms, longestPauseMs)
    ) {
      await pause(clock, ms, signal);
      if (signal.aborted) return;
      await queue.run(key, () => this.update(ref));
    }
    if (isLast()) state.pendingDeletes.delete(key);
  }
}
