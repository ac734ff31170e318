/** An asynchronous map with a concurrency limit. */

/**
 * Runs `step` for each item, at most `limit` at once, and returns the results in the items' order.
 * After a failure it starts no more steps. It rejects with the first failure once those in flight
 * have finished, so that none of them runs during the caller's clean-up.
 */
export async function mapLimited<T, R>(
  items: readonly T[],
  limit: number,
  step: (item: T, index: number) => Promise<R>,
): Promise<R[]> {
  const results: R[] = [];
  const failures: unknown[] = [];
  const queue = items.entries();
  const work = async (): Promise<void> => {
    // The workers share one iterator: each takes the next item that is left.
    for (const [index, item] of queue) {
      if (failures.length > 0) return;
      try {
        results[index] = await step(item, index);
      } catch (error) {
        failures.push(error);
      }
    }
  };
  await Promise.all(Array.from({ length: Math.min(limit, items.length) }, work));
  if (failures.length > 0) throw failures[0];
  return results;
}
