/** Lets a fault run while no client has a call in progress. */

export class Gate {
  readonly #calls = new Set<Promise<void>>();
  #pause: Promise<unknown> | undefined;

  /** Makes a client's call once the gate is open. */
  async pass(call: () => Promise<void>): Promise<void> {
    while (this.#pause !== undefined) await this.#pause;
    const running = call().finally(() => this.#calls.delete(running));
    this.#calls.add(running);
    await running;
  }

  /** Waits for the calls in progress, and holds new ones back until `work` has ended. */
  async whileClosed(work: () => Promise<void>): Promise<void> {
    const done = Promise.allSettled(this.#calls)
      .then(work)
      .finally(() => (this.#pause = undefined));
    this.#pause = Promise.allSettled([done]);
    await done;
  }
}
