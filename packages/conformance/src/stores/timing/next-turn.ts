/** Yields to the event loop. */

/** Resolves in the next event loop turn, after pending I/O callbacks have run. */
export function nextTurn(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
