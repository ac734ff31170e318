/** Links results to their calls, so that a result which is checked long after it arrived is marked in the trace. */

import type { HistoryEntry } from "./history-entry.ts";

const sources = new WeakMap<object, HistoryEntry>();
const suspects = new WeakMap<Error, HistoryEntry>();

/** Remembers the entry of a watch event, a list's items or a snapshot. */
export function rememberResult(result: unknown, entry: HistoryEntry): void {
  if (typeof result === "object" && result !== null) sources.set(result, entry);
}

/** Makes a value that was derived from a result stand for it. */
export function treatAsResult(derived: object, result: object): void {
  const entry = sources.get(result);
  if (entry !== undefined) sources.set(derived, entry);
}

/** Runs a check of this result. If it fails, the trace points to the result's call. */
export function blaming<T>(result: object, check: () => T): T {
  try {
    return check();
  } catch (error) {
    const entry = sources.get(result);
    if (entry !== undefined && error instanceof Error) suspects.set(error, entry);
    throw error;
  }
}

/** The entry whose result caused one of these errors, if that is known. */
export function suspectOf(errors: readonly Error[]): HistoryEntry | undefined {
  return errors.map((error) => suspects.get(error)).find((entry) => entry !== undefined);
}
