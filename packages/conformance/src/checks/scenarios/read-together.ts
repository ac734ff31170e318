/** Makes reads side by side, so that a store with a server can answer them in one round trip. */

import type { Scenario } from "./scenario.ts";

const mostAtOnce = 32;

/**
 * Returns the results in the order of the items, and throws the failure of the earliest item, so
 * that a seed replays.
 */
export async function readTogether<Item, Result>(
  { capabilities }: Scenario,
  items: readonly Item[],
  read: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  // Other stores have no round trip to share, and their traces are easier to read in sequence.
  const readsAtOnce = capabilities.externalWrites ? mostAtOnce : 1;
  const results: Result[] = [];
  for (let from = 0; from < items.length; from += readsAtOnce) {
    const reads = items.slice(from, from + readsAtOnce).map((item) => read(item));
    for (const result of await Promise.allSettled(reads)) {
      if (result.status === "rejected") throw result.reason;
      results.push(result.value);
    }
  }
  return results;
}
