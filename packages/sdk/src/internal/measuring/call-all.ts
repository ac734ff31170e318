/** Runs concurrent clients, each with one call in flight. */

/** Calls `call` for every item, with `clients` calls in flight at a time. */
export async function callAll<T>(
  items: Iterable<T>,
  clients: number,
  call: (item: T) => Promise<unknown>,
): Promise<void> {
  const left = Iterator.from(items);
  const client = async (): Promise<void> => {
    for (const each of left) await call(each);
  };
  await Promise.all(Array.from({ length: clients }, client));
}
