/** Resolves writes with an unknown outcome before the same resource is written again. */

import { BackendError, type ResourceRef } from "../../contract/index.ts";
import { referenceKey } from "../../reference/index.ts";
import { StoreFailedError } from "../driver-errors.ts";
import type { Lifecycle } from "../lifecycle.ts";
import type { StoreState } from "../store-state.ts";
import { lookUp, type LookUpParts } from "./look-up.ts";

/** The dependencies of IndeterminateWrites. */
export interface IndeterminateWritesParts extends LookUpParts {
  readonly state: StoreState;
  readonly lifecycle: Lifecycle;
}

/** The set of affected resources lives in StoreState, because restores use it too. */
export class IndeterminateWrites {
  readonly #parts: IndeterminateWritesParts;
  /** The latest failed look-up of each resource, by key, with its sequence number. */
  readonly #unresolved = new Map<string, { readonly at: number; readonly error: BackendError }>();
  #failedLookUps = 0;

  constructor(parts: IndeterminateWritesParts) {
    this.#parts = parts;
  }

  /** The number of failed look-ups so far. A write notes it when it is queued. */
  get failedLookUps(): number {
    return this.#failedLookUps;
  }

  /**
   * Queues a look-up without awaiting it. The caller gets its error at once, and the next write
   * waits.
   */
  add(ref: ResourceRef): void {
    const { state, lifecycle, queue } = this.#parts;
    state.markIndeterminate(ref);
    if (lifecycle.state !== "open") return;
    queue.run(referenceKey(ref), () => this.resolve(ref)).catch(() => {});
  }

  /**
   * Resolves when the outcome is known. Call it from this resource's queue.
   *
   * @param queuedAt `failedLookUps` when the caller was queued. If a look-up has failed since, its
   *   error is reused, so that queued writes do not each wait for their own timeout.
   */
  async resolve(ref: ResourceRef, queuedAt: number = this.#failedLookUps): Promise<void> {
    const { state, lifecycle } = this.#parts;
    if (!state.isIndeterminate(ref)) return;
    const key = referenceKey(ref);
    const last = this.#unresolved.get(key);
    if (last !== undefined && last.at > queuedAt) throw last.error;
    try {
      await lookUp(ref, this.#parts);
      this.#unresolved.delete(key);
    } catch (error) {
      if (error instanceof StoreFailedError) lifecycle.fail(error);
      const reason = "could not determine the outcome of an earlier write of this resource";
      const unresolved = new BackendError("unavailable", reason, { outcome: "none", cause: error });
      this.#note(key, unresolved);
      throw unresolved;
    }
  }

  /** Keeps the error until the writes that are currently queued for this resource have finished. */
  #note(key: string, error: BackendError): void {
    const noted = { at: ++this.#failedLookUps, error };
    this.#unresolved.set(key, noted);
    void this.#parts.queue.ended(key).then(() => {
      if (this.#unresolved.get(key) === noted) this.#unresolved.delete(key);
    });
  }
}
