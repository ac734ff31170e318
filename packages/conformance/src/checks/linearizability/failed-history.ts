/** Carries the calls of a failed concurrent history from its check to its trace. */

import { causeChain } from "@engenho/sdk/internal";
import { callBehind } from "../../stores/history/call-history.ts";
import type { HistoryEntry } from "../../stores/history/history-entry.ts";
import { fail } from "../assertions.ts";
import type { Operation, OperationInput } from "./operation.ts";
import { showBriefly } from "./show-history.ts";

/** Calls whose results contradict each other. */
export interface FailedHistory {
  readonly operations: readonly Operation[];
  /** The call with whose return the results became impossible. */
  readonly wrong: Operation | undefined;
  /** Whether the broken rule is about what one client sees. */
  readonly isPerClient: boolean;
}

/** By the input, which the copies that checkers make of an operation share. */
const entries = new WeakMap<OperationInput, HistoryEntry>();
const failures = new WeakMap<Error, FailedHistory>();

/** Links an operation to the backend's call that returned this promise, and returns the promise. */
export function linkCall<T>(input: OperationInput, promise: Promise<T>): Promise<T> {
  const entry = callBehind(promise);
  if (entry !== undefined) entries.set(input, entry);
  return promise;
}

/** The operation's call in the trace. */
export function entryOf({ input }: Operation): HistoryEntry | undefined {
  return entries.get(input);
}

/** Fails the check, whose trace then has the history as a timeline. */
export function failHistory(message: string, history: FailedHistory): never {
  // A check that is called outside the runner has no trace.
  if (!history.operations.every(entryOf)) fail(`${message}: ${showBriefly(history.operations)}`);
  try {
    fail(message);
  } catch (error) {
    failures.set(error as Error, history);
    throw error;
  }
}

/** The history that this error or one of its causes is about. */
export function failedHistoryOf(error: unknown): FailedHistory | undefined {
  return causeChain(error).flatMap((each) => failures.get(each) ?? [])[0];
}
