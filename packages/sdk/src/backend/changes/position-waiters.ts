/** Callers that are waiting for the change stream to reach a position. */

import type { Position } from "../feed-event.ts";

interface Waiter {
  readonly position: Position;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

/** The position that readers see, and the callers waiting for a later one. */
export class PositionWaiters {
  readonly #waiters = new Set<Waiter>();
  #reached: Position;
  /** Set while readers see a history that the system has lost. No position counts as reached. */
  isSuspended = false;

  constructor(reached: Position) {
    this.#reached = reached;
  }

  get reached(): Position {
    return this.#reached;
  }

  get size(): number {
    return this.#waiters.size;
  }

  hasReached(position: Position): boolean {
    return position <= this.#reached && !this.isSuspended;
  }

  /** Resolves when this position is reached. Rejects with the signal's reason if it is aborted. */
  wait(position: Position, signal: AbortSignal | undefined): Promise<void> {
    if (this.hasReached(position)) return Promise.resolve();
    return new Promise((resolve, reject) => {
      const forget = (): void => {
        this.#waiters.delete(waiter);
        signal?.removeEventListener("abort", abort);
      };
      const abort = (): void => waiter.reject(signal?.reason);
      const waiter: Waiter = {
        position,
        resolve: () => {
          forget();
          resolve();
        },
        reject: (error) => {
          forget();
          reject(error);
        },
      };
      this.#waiters.add(waiter);
      signal?.addEventListener("abort", abort);
      if (signal?.aborted === true) abort();
    });
  }

  /**
   * Sets the current position, which may be lower than before, and wakes the waiters that it
   * satisfies.
   */
  reach(position: Position): void {
    this.#reached = position;
    for (const waiter of [...this.#waiters]) if (this.hasReached(waiter.position)) waiter.resolve();
  }

  /** Rejects all current waiters. */
  reject(error: Error): void {
    for (const waiter of [...this.#waiters]) waiter.reject(error);
  }
}
