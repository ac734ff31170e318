/** Finds the ranges that contain a key, without a look at unrelated ones. */

export interface KeyRange {
  readonly key: string;
  /** Exclusive. Undefined means no upper bound. */
  readonly end: string | undefined;
}

export function contains(range: KeyRange, key: string): boolean {
  return key >= range.key && (range.end === undefined || key < range.end);
}

/** Every key of a range starts with the common prefix of its bounds, so that is what is indexed. */
export class RangeIndex<Range extends KeyRange> {
  /** By the length of the prefix, and then by the prefix. */
  readonly #byLength = new Map<number, Map<string, Set<Range>>>();
  #size = 0;

  get size(): number {
    return this.#size;
  }

  add(range: Range): void {
    const prefix = prefixOf(range);
    const byPrefix = this.#byLength.getOrInsertComputed(
      prefix.length,
      () => new Map<string, Set<Range>>(),
    );
    byPrefix.getOrInsertComputed(prefix, () => new Set()).add(range);
    this.#size++;
  }

  delete(range: Range): void {
    const prefix = prefixOf(range);
    const byPrefix = this.#byLength.get(prefix.length);
    const ranges = byPrefix?.get(prefix);
    if (ranges?.delete(range) === true) this.#size--;
    if (ranges?.size === 0) byPrefix?.delete(prefix);
    if (byPrefix?.size === 0) this.#byLength.delete(prefix.length);
  }

  containing(key: string): readonly Range[] {
    const found: Range[] = [];
    for (const [length, byPrefix] of this.#byLength) {
      for (const range of byPrefix.get(key.slice(0, length)) ?? [])
        if (contains(range, key)) found.push(range);
    }
    return found;
  }
}

function prefixOf({ key, end = "" }: KeyRange): string {
  let length = 0;
  while (length < key.length && key[length] === end[length]) length++;
  return key.slice(0, length);
}
