/** Attributes uncaught exceptions and unhandled rejections to the requirement that caused them. */

import { errorLine } from "../../subject/error-line.ts";
import { currentScope, type RequirementScope } from "./requirement-scope.ts";

/**
 * Receives an error that belongs to no running requirement. If `scope` is set, that requirement has
 * already ended. `passOn` forwards the error to the process's original listeners.
 */
export type StrayErrorHandler = (
  error: unknown,
  scope: RequirementScope | undefined,
  passOn: () => void,
) => void;

type Listener = (...values: unknown[]) => void;

const events = ["unhandledRejection", "uncaughtException"] as const;
const handlers: StrayErrorHandler[] = [];
const displaced = new Map<string, readonly Listener[]>();

/**
 * Replaces the process's error listeners (a test runner's, for example) until the returned function
 * is called. An error goes to the running requirement that caused it, or else to the handler.
 *
 * Node emits both events in the asynchronous context of the failed promise or callback.
 */
export function captureStrayErrors(handler: StrayErrorHandler): () => void {
  if (handlers.length === 0) takeOver();
  handlers.push(handler);
  let released = false;
  return () => {
    if (released) return;
    released = true;
    handlers.splice(handlers.lastIndexOf(handler), 1);
    if (handlers.length === 0) giveBack();
  };
}

function takeOver(): void {
  for (const event of events) {
    displaced.set(event, process.rawListeners(event) as Listener[]);
    process.removeAllListeners(event);
    process.on(event, own[event]);
  }
}

function giveBack(): void {
  for (const event of events) {
    process.off(event, own[event]);
    for (const listener of displaced.get(event) ?? []) process.on(event, listener);
  }
  displaced.clear();
}

const own: Record<(typeof events)[number], Listener> = {
  unhandledRejection: (...values) => receive("unhandledRejection", values),
  uncaughtException: (...values) => receive("uncaughtException", values),
};

function receive(event: string, values: readonly unknown[]): void {
  const scope = currentScope();
  if (scope !== undefined && !scope.ended) {
    scope.strayErrors.push(values[0]);
    return;
  }
  handlers.at(-1)?.(values[0], scope, () => {
    for (const listener of displaced.get(event) ?? []) listener.apply(process, [...values]);
  });
}

/** Describes an error that a {@link StrayErrorHandler} received. */
export function strayErrorLine(error: unknown, scope: RequirementScope | undefined): string {
  const origin = scope === undefined ? "outside any requirement" : `after ${scope.id} had ended`;
  return `uncaught error ${origin}: ${errorLine(error)}`;
}
