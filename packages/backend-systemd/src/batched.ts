/** Shares slow work between callers. */

/** One batch runs at a time. Calls that come meanwhile share the next one, and get its result. */
export function batched<Item, Result>(
  run: (items: readonly Item[]) => Promise<Result>,
): (item: Item) => Promise<Result> {
  const waiting: Item[] = [];
  let last: Promise<Result> | undefined;
  const begin = (): Promise<Result> => run(waiting.splice(0));
  return (item) => {
    if (waiting.push(item) > 1 && last !== undefined) return last;
    return (last = Promise.resolve(last).then(begin, begin));
  };
}
