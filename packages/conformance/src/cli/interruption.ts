/** Turns Ctrl-C into an orderly stop while a run is in progress. */

let current: AbortController | undefined;

/** Runs work that stops by itself when its signal aborts. */
export async function interruptible<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  current = new AbortController();
  try {
    return await work(current.signal);
  } finally {
    current = undefined;
  }
}

/** Asks the work in progress to stop. Returns false if there is none. */
export function interrupt(): boolean {
  current?.abort();
  return current !== undefined;
}
