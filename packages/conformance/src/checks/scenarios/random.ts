/** Seeded random choices. */

const increment = 0x6d2b79f5;

function scramble(state: number): number {
  let mixed = Math.imul(state ^ (state >>> 15), state | 1);
  mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
  return mixed ^ (mixed >>> 14);
}

/** A mulberry32 generator, which is small and good enough for tests. */
export class Random {
  #state: number;

  constructor(seed: number) {
    this.#state = seed >>> 0;
  }

  /** A number in [0, 1). */
  next(): number {
    this.#state = (this.#state + increment) | 0;
    return (scramble(this.#state) >>> 0) / 2 ** 32;
  }

  /** An integer in [0, limit). */
  below(limit: number): number {
    return Math.floor(this.next() * limit);
  }

  /** True with this probability. */
  chance(share: number): boolean {
    return this.next() < share;
  }

  /** Incompressible bytes that are not valid UTF-8. */
  bytes(length: number): Uint8Array {
    const words = new Uint32Array((length >> 2) + 1);
    // Megabytes are generated here, so the loop stays within 32-bit integers.
    let state = this.#state | 0;
    for (let i = 0; i < words.length; i++) {
      state = (state + increment) | 0;
      words[i] = scramble(state);
    }
    this.#state = state;
    return new Uint8Array(words.buffer, 0, length).fill(0xff, 0, 2);
  }

  /** One element of a non-empty list. */
  pick<T>(list: readonly T[]): T {
    return list[this.below(list.length)] as T;
  }

  /** Up to `count` distinct elements, in random order. */
  some<T>(list: readonly T[], count: number): T[] {
    const left = [...list];
    const taken: T[] = [];
    while (taken.length < count && left.length > 0)
      taken.push(...left.splice(this.below(left.length), 1));
    return taken;
  }
}
