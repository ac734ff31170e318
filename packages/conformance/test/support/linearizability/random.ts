/** Seeded random choices, for tests that print their seed. */

/** A generator of pseudo-random numbers (xorshift, 32 bits). */
export class Random {
  #state: number;

  constructor(seed: number) {
    // Mix the seed, so that adjacent seeds differ from the start. A state of zero would stay zero.
    this.#state = Math.imul(seed + 1, 0x9e3779b1) | 1;
    for (let i = 0; i < 8; i++) this.below(2);
  }

  /** An integer from 0 to below the limit. */
  below(limit: number): number {
    this.#state ^= this.#state << 13;
    this.#state ^= this.#state >>> 17;
    this.#state ^= this.#state << 5;
    return (this.#state >>> 0) % limit;
  }

  /** True with this probability, in percent. */
  chance(percent: number): boolean {
    return this.below(100) < percent;
  }

  /** One of these; undefined if there is none. */
  pick<T>(items: readonly T[]): T | undefined {
    return items[this.below(Math.max(1, items.length))];
  }
}
