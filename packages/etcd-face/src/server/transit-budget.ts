/** Limits the memory of incomplete requests and unread responses, across all clients. */

/** When the limit is passed, the calls that have held memory longest are cancelled. */
export class TransitBudget<Holder> {
  readonly #limit: () => number;
  readonly #cancel: (holder: Holder) => void;
  /** Oldest first. */
  readonly #held = new Map<Holder, number>();
  #total = 0;

  constructor(limit: () => number, cancel: (holder: Holder) => void) {
    this.#limit = limit;
    this.#cancel = cancel;
  }

  /** Sets how much a call holds now. */
  hold(holder: Holder, bytes: number): void {
    this.#total += bytes - (this.#held.get(holder) ?? 0);
    if (bytes === 0) {
      this.#held.delete(holder);
      return;
    }
    this.#held.set(holder, bytes);
    for (const oldest of this.#held.keys()) {
      if (this.#total <= this.#limit()) return;
      if (oldest === holder) continue;
      this.hold(oldest, 0);
      this.#cancel(oldest);
    }
  }
}
