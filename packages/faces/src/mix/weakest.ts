/** Helpers that reduce the capabilities of several parts to what they have in common. */

/**
 * Returns the weakest declared value. `order` lists the possible values from weakest to strongest.
 */
export function weakest<const T extends string>(order: readonly T[], declared: readonly T[]): T {
  return order.find((value) => declared.includes(value)) as T;
}

/** Returns the values that are in every list. */
export function common<T>(lists: readonly (readonly T[])[]): readonly T[] {
  const [first = [], ...others] = lists;
  return first.filter((value) => others.every((list) => list.includes(value)));
}
