/** Binary search over a sorted list. */

/** The number of leading items for which `holds` is true. It must be false for all later items. */
export function prefixLength<T>(items: readonly T[], holds: (item: T) => boolean): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (holds(items[middle] as T)) low = middle + 1;
    else high = middle;
  }
  return low;
}
