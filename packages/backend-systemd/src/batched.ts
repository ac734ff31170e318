/** Combines concurrent calls of a slow operation into batches. */

/**
 * Runs one batch at a time. Calls that arrive while a batch is running share the next batch and its
 * result.
 */
export function batched<Item, Result>(
  run: (items: readonly Item[]) => Promise<Result>,
): (item: Item) => Promise<Result> {
  const waiting: Item[] = [];
  let latestBatch: Promise<Result> | undefined;
  const runWaiting = (): Promise<Result> => run(waiting.splice(0));
  return (item) => {
    waiting.push(item);
    if (waiting.length === 1 || latestBatch === undefined)
      latestBatch = Promise.resolve(latestBatch).then(runWaiting, runWaiting);
    return latestBatch;
  };
}
