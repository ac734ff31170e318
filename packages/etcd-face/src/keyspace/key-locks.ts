/** Runs the tasks of each key one at a time, in the order of their calls. */

export class KeyLocks {
  /** The tasks that wait for each locked key. */
  readonly #waiting = new Map<string, (() => void)[]>();

  isLocked(key: string): boolean {
    return this.#waiting.has(key);
  }

  async run<T>(key: string, task: () => Promise<T>): Promise<T> {
    const queue = this.#waiting.get(key);
    if (queue === undefined) this.#waiting.set(key, []);
    else await new Promise<void>((resolve) => void queue.push(resolve));
    try {
      return await task();
    } finally {
      const next = this.#waiting.get(key)?.shift();
      if (next === undefined) this.#waiting.delete(key);
      else next();
    }
  }
}
