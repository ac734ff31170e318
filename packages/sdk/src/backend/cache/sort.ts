/** A merge sort that can pause. Sorting 100,000 names at once would block for about 100 ms. */

import type { Steps } from "../../codec/steps.ts";

/** Runs up to this length use the built-in sort, which is faster and takes a few milliseconds. */
const sortedAtOnce = 4_096;

/** The number of items to merge between pauses. */
const mergedAtOnce = 256;

/** Returns a sorted copy. */
export function* sortSteps<T>(items: readonly T[], compare: (a: T, b: T) => number): Steps<T[]> {
  if (items.length <= sortedAtOnce) return items.toSorted(compare);
  const middle = items.length >> 1;
  const left = yield* sortSteps(items.slice(0, middle), compare);
  yield;
  const right = yield* sortSteps(items.slice(middle), compare);
  yield;
  // Skip the merge if the halves are already in order.
  if (compare(left.at(-1) as T, right[0] as T) <= 0) return left.concat(right);
  const merged: T[] = [];
  let l = 0;
  let r = 0;
  while (l < left.length && r < right.length) {
    const isLeft = compare(left[l] as T, right[r] as T) <= 0;
    merged.push((isLeft ? left[l++] : right[r++]) as T);
    if (merged.length % mergedAtOnce === 0) yield;
  }
  return merged.concat(left.slice(l), right.slice(r));
}
