/** The order of a list's items after a strategic merge patch. */

import { canonicalJson, isObject, type Json } from "../values/json.ts";

/** An object is identified by its merge key, and any other item by its value. */
export function identify(item: Json, key: string | undefined): string {
  return canonicalJson(key !== undefined && isObject(item) ? item[key] : item);
}

export function firstIndexes(list: readonly Json[], key: string | undefined): Map<string, number> {
  const indexes = new Map<string, number>();
  for (const [index, item] of list.entries()) {
    const id = identify(item, key);
    if (!indexes.has(id)) indexes.set(id, index);
  }
  return indexes;
}

/**
 * Sorts a list as the patch orders it. An item that the patch does not name precedes a named one
 * only if it did so in the original list. New items therefore come first, as they do in Kubernetes.
 */
export function reorder(
  list: readonly Json[],
  order: readonly Json[],
  key: string | undefined,
  original: readonly Json[],
): readonly Json[] {
  const ranks = firstIndexes(order, key);
  const originalIndexes = firstIndexes(original, key);
  const entries = list.map((item) => {
    const id = identify(item, key);
    return { item, rank: ranks.get(id) ?? -1, originalIndex: originalIndexes.get(id) ?? -1 };
  });
  const named = entries.filter(({ rank }) => rank >= 0).sort((a, b) => a.rank - b.rank);
  const unnamed = entries
    .filter(({ rank }) => rank < 0)
    .sort((a, b) => a.originalIndex - b.originalIndex)
    .values();
  const sorted: Json[] = [];
  let waiting = unnamed.next().value;
  for (const { item, originalIndex } of named) {
    while (waiting !== undefined && waiting.originalIndex < originalIndex) {
      sorted.push(waiting.item);
      waiting = unnamed.next().value;
    }
    sorted.push(item);
  }
  if (waiting !== undefined) sorted.push(waiting.item);
  for (const { item } of unnamed) sorted.push(item);
  return sorted;
}

/** Whether the items appear in `order` in the same sequence, possibly with others between them. */
export function followsOrder(
  items: readonly Json[],
  order: readonly Json[],
  key: string | undefined,
): boolean {
  const ids = items.map((item) => identify(item, key));
  let matched = 0;
  for (const item of order) if (identify(item, key) === ids[matched]) matched++;
  return matched === ids.length;
}
