/** Group commit: changes that arrive while a batch is being written form the next batch. */

import { nextTurn } from "@engenho/sdk";
import type { Change, CommitResult } from "./commit-batch.ts";

/** Counts of what was committed since the store was opened. */
export interface CommitStatistics {
  /** The number of batches committed. */
  batches: number;
  /** The number of applies and deletes committed. */
  changes: number;
  /** The number of changes in the largest batch. */
  largestBatch: number;
  /** The number of fsync calls, including those for restores and metadata. */
  syncs: number;
}

interface Waiting {
  readonly change: Change;
  readonly done: PromiseWithResolvers<void>;
}

/** Limits on one batch, so that early changes do not wait for an unbounded number of later ones. */
const maxChanges = 256;
const maxBytes = 16 * 1024 * 1024;

/**
 * While another batch is in flight, fewer changes than this wait instead of starting their own
 * batch.
 */
const minBatchSize = 8;

/** Queues changes and commits them in batches. */
export class GroupCommit {
  readonly statistics: CommitStatistics = { batches: 0, changes: 0, largestBatch: 0, syncs: 0 };
  readonly #commit: (changes: readonly Change[]) => Promise<CommitResult>;
  readonly #maxInFlight: number;
  readonly #waiting: Waiting[] = [];
  /** The number of batches in flight, and of the changes in them. */
  #batches = 0;
  #changes = 0;
  /**
   * Callers acknowledged in this turn of the event loop that have not yet submitted another change.
   */
  #expectedBack = 0;

  /**
   * @param commit Returns an error or undefined for each change. If it throws, every change fails.
   * @param maxInFlight The maximum number of batches in flight.
   */
  constructor(commit: (changes: readonly Change[]) => Promise<CommitResult>, maxInFlight: number) {
    this.#commit = commit;
    this.#maxInFlight = maxInFlight;
  }

  /** Resolves when the change has the store's configured durability. */
  add(change: Change): Promise<void> {
    const done = Promise.withResolvers<void>();
    this.#waiting.push({ change, done });
    this.#expectedBack = Math.max(0, this.#expectedBack - 1);
    this.#startBatches();
    return done.promise;
  }

  /**
   * Starts batches, dividing the active writers evenly among them, so that one batch is prepared
   * while another waits for the disk.
   */
  #startBatches(): void {
    while (this.#waiting.length > 0 && this.#batches < this.#maxInFlight) {
      const writers = this.#changes + this.#waiting.length + this.#expectedBack;
      const share = Math.max(minBatchSize, Math.ceil(writers / this.#maxInFlight));
      if (this.#waiting.length < share && this.#batches + this.#expectedBack > 0) return;
      void this.#run(this.#take(Math.min(share, maxChanges)));
    }
  }

  async #run(batch: readonly Waiting[]): Promise<void> {
    this.#batches++;
    this.#changes += batch.length;
    await this.#commitBatch(batch);
    this.#batches--;
    this.#changes -= batch.length;
    // Callers of a batch usually write again at once. Wait one turn so that they share the next
    // batch.
    if (batch.length > 1) {
      this.#expectedBack += batch.length;
      await nextTurn();
      this.#expectedBack = 0;
    }
    this.#startBatches();
  }

  #take(limit: number): Waiting[] {
    let bytes = 0;
    let count = 0;
    for (const { change } of this.#waiting) {
      bytes += change.put?.bytes.length ?? 0;
      if (count === limit || (count > 0 && bytes > maxBytes)) break;
      count++;
    }
    return this.#waiting.splice(0, count);
  }

  async #commitBatch(batch: readonly Waiting[]): Promise<void> {
    const { statistics } = this;
    try {
      const { errors, syncs } = await this.#commit(batch.map(({ change }) => change));
      statistics.batches++;
      statistics.changes += batch.length;
      statistics.largestBatch = Math.max(statistics.largestBatch, batch.length);
      statistics.syncs += syncs;
      for (const [index, { done }] of batch.entries()) {
        const error = errors[index];
        if (error === undefined) done.resolve();
        else done.reject(error);
      }
    } catch (error) {
      for (const { done } of batch) done.reject(error);
    }
  }
}
