/** Limits the memory of incomplete requests, or of unread responses, across all clients. */

/** How long a call may hold memory without progress while others wait for room, and at all. */
const contendedSeconds = 10;
const maxSeconds = 300;

/** Calls wait for room in the order of their arrival. Only one that has stalled is cancelled. */
export class TransitBudget<Holder> {
  readonly #limit: number;
  readonly #cancel: (holder: Holder) => void;
  readonly #held = new Map<Holder, { readonly bytes: number; idleSeconds: number }>();
  readonly #waiting = new Map<Holder, () => void>();
  #total = 0;
  #isAdmitting = false;

  constructor(limit: number, cancel: (holder: Holder) => void) {
    this.#limit = limit;
    this.#cancel = cancel;
  }

  get hasRoom(): boolean {
    return this.#total < this.#limit;
  }

  isHolding(holder: Holder): boolean {
    return this.#held.has(holder);
  }

  /** Calls `start` once there is room. It must call {@link hold} before it returns to take any. */
  whenRoom(holder: Holder, start: () => void): void {
    if (this.hasRoom) start();
    else this.#waiting.set(holder, start);
  }

  /** Sets how much a call holds now, which counts as progress. */
  hold(holder: Holder, bytes: number): void {
    this.#total += bytes - (this.#held.get(holder)?.bytes ?? 0);
    if (bytes === 0) this.#held.delete(holder);
    else this.#held.set(holder, { bytes, idleSeconds: 0 });
    if (this.#waiting.size > 0 && !this.#isAdmitting) this.#admit();
  }

  /** Forgets a call that has ended. */
  remove(holder: Holder): void {
    this.#waiting.delete(holder);
    this.hold(holder, 0);
  }

  /** Call it once a second. It counts calls, so a pause of this process is blamed on no client. */
  cancelStalled(): void {
    const allowed = this.#waiting.size > 0 ? contendedSeconds : maxSeconds;
    for (const [holder, held] of [...this.#held]) {
      if (++held.idleSeconds <= allowed) continue;
      this.#cancel(holder);
      this.remove(holder);
    }
  }

  #admit(): void {
    this.#isAdmitting = true;
    for (const [holder, start] of this.#waiting) {
      if (!this.hasRoom) break;
      this.#waiting.delete(holder);
      start();
    }
    this.#isAdmitting = false;
  }
}
