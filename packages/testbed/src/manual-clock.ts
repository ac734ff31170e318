/** A fake clock that tests advance by hand. */

/**
 * This many turns of the event loop complete all work that waits for neither a timer nor another
 * process.
 */
const turnsToSettle = 5;

interface Timer {
  readonly at: number;
  readonly callback: () => void;
}

/**
 * A clock that stands still until `move` is called. A timer of 0 ms does not wait for that: it
 * fires in the next turn of the event loop.
 */
export class ManualClock {
  #now = 0;
  /** In the order in which they were set. */
  readonly #timers = new Set<Timer>();
  /** Resolves when all `move` calls so far have finished. */
  #moving: Promise<void> = Promise.resolve();

  now(): number {
    return this.#now;
  }

  setTimeout(callback: () => void, ms: number): object {
    const timer = { at: this.#now + Math.max(0, ms), callback };
    this.#timers.add(timer);
    if (timer.at === this.#now) setImmediate(() => this.#fire(timer));
    return timer;
  }

  clearTimeout(timer: unknown): void {
    this.#timers.delete(timer as Timer);
  }

  /**
   * Advances the clock. Timers fire in order, each after the promises from the previous one have
   * settled.
   */
  move(ms: number): Promise<void> {
    this.#moving = this.#moving.then(() => this.#pass(ms));
    return this.#moving;
  }

  /**
   * Waits until a timer is due within `ms`. Use it when the code under test sets the timer only
   * after real I/O.
   */
  async due(ms: number): Promise<void> {
    for (let next = this.#next(); next === undefined || next.at > this.#now + ms;) {
      await turn();
      next = this.#next();
    }
  }

  /**
   * Advances the clock continuously, for tests with real servers. It follows real time, except
   * while this process is stalled. Returns a function that stops it.
   */
  run(): () => void {
    let isRunning = true;
    void (async () => {
      while (isRunning) {
        await new Promise((resolve) => setTimeout(resolve, 1));
        await this.move(1);
      }
    })();
    return () => void (isRunning = false);
  }

  async #pass(ms: number): Promise<void> {
    const end = this.#now + ms;
    await settled();
    for (let next = this.#next(); next !== undefined && next.at <= end; next = this.#next()) {
      this.#now = next.at;
      this.#fire(next);
      await settled();
    }
    this.#now = end;
  }

  #next(): Timer | undefined {
    let next: Timer | undefined;
    for (const timer of this.#timers) if (next === undefined || timer.at < next.at) next = timer;
    return next;
  }

  #fire(timer: Timer): void {
    if (this.#timers.delete(timer)) timer.callback();
  }
}

/** Resolves when all work that waits for neither a timer nor another process has finished. */
export async function settled(): Promise<void> {
  for (let turns = 0; turns < turnsToSettle; turns++) await turn();
}

function turn(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
