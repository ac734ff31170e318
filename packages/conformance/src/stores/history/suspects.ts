/**
 * Links results to their calls, so that a result which is checked long after it arrived is marked
 * in the trace.
 */

import type { HistoryEntry } from "./history-entry.ts";

/** The call that a value came from. */
export interface Source {
  readonly entry: HistoryEntry;
  /** False if other calls on the same store contributed to the value. */
  readonly isOnlySource: boolean;
}

const sources = new WeakMap<object, Source>();
const suspects = new WeakMap<Error, Source>();

/** Remembers the entry of a watch event, a list's items or a snapshot. */
export function rememberResult(result: unknown, entry: HistoryEntry): void {
  if (typeof result === "object" && result !== null)
    sources.set(result, { entry, isOnlySource: true });
}

/** Makes a value that was derived from a result stand for it. */
export function treatAsResult(derived: object, result: object): void {
  const source = sources.get(result);
  if (source !== undefined) sources.set(derived, source);
}

/** Links a value that combines several results to the store that this one came from. */
export function treatAsReadFromStore(combined: object, result: object): void {
  const source = sources.get(result);
  if (source !== undefined) sources.set(combined, { ...source, isOnlySource: false });
}

/** Runs a check of this result. If it fails, the trace points to the result's call. */
export function blaming<T>(result: object, check: () => T): T {
  try {
    return check();
  } catch (error) {
    const source = sources.get(result);
    if (source !== undefined && error instanceof Error) suspects.set(error, source);
    throw error;
  }
}

/** The call whose result caused one of these errors, if that is known. */
export function suspectOf(errors: readonly Error[]): Source | undefined {
  return errors.map((error) => suspects.get(error)).find((source) => source !== undefined);
}
