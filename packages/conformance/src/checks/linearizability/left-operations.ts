/**
 * The operations that a search has not placed yet, as a doubly linked list with constant-time
 * removal.
 */

/** The indexes below `size`. Removed indexes must be put back in reverse order. */
export class LeftOperations implements Iterable<number> {
  /** The initial number of indexes. */
  readonly size: number;
  /**
   * The next remaining index after each index. The list is circular, with `size` as its sentinel.
   */
  readonly #next: Int32Array;
  readonly #previous: Int32Array;

  constructor(size: number) {
    this.size = size;
    this.#next = Int32Array.from({ length: size + 1 }, (_, i) => (i + 1) % (size + 1));
    this.#previous = Int32Array.from({ length: size + 1 }, (_, i) => (i + size) % (size + 1));
  }

  /** Whether none is left. */
  get isEmpty(): boolean {
    return this.#next[this.size] === this.size;
  }

  /** The remaining indexes, in ascending order. */
  *[Symbol.iterator](): Iterator<number> {
    for (let i = this.#next[this.size] as number; i < this.size; i = this.#next[i] as number)
      yield i;
  }

  /** Removes a remaining index. */
  take(index: number): void {
    const [previous, next] = [this.#previous[index] as number, this.#next[index] as number];
    this.#next[previous] = next;
    this.#previous[next] = previous;
  }

  /** Restores the most recently removed index, which still points to its neighbours. */
  putBack(index: number): void {
    this.#next[this.#previous[index] as number] = index;
    this.#previous[this.#next[index] as number] = index;
  }
}
