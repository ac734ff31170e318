/** Orders journal appends and the operations that must run between them. */

/**
 * A shared/exclusive gate: pipelined appends may overlap, and an exclusive operation runs with none
 * in flight.
 */
export class AppendOrder {
  readonly #inFlight = new Set<Promise<unknown>>();
  #alone: Promise<unknown> = Promise.resolve();
  #waiting = 0;

  /** Starts an append without waiting for earlier ones. Appends start in call order. */
  async follow<T>(append: () => Promise<T>): Promise<T> {
    while (this.#waiting > 0) await this.#alone;
    const result = append();
    this.#inFlight.add(result);
    try {
      return await result;
    } finally {
      this.#inFlight.delete(result);
    }
  }

  /** Runs `act` once nothing is in flight, and delays new appends until it ends. */
  alone<T>(act: () => Promise<T>): Promise<T> {
    this.#waiting++;
    const result = this.#alone
      .then(() => Promise.allSettled(this.#inFlight))
      .then(act)
      .finally(() => this.#waiting--);
    this.#alone = result.catch(() => undefined);
    return result;
  }
}
