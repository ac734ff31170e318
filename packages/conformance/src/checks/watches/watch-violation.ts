/** Describes a violated watch rule. */

import type { Operation } from "../linearizability/operation.ts";
import { showHistory } from "../linearizability/show-history.ts";
import type { ObservedEvent } from "./observed-watch.ts";

/**
 * The rules of a watch: `ordered` (all readers get a resource's changes in the order in which they
 * happened), `unique` (no change twice), `reliable` (no change missing), `faithful` (events match
 * writes) and `bookmarkable` (no bookmark ahead of an undelivered change).
 */
export type WatchRule = "ordered" | "unique" | "reliable" | "faithful" | "bookmarkable";

/** One violation of a watch rule. */
export interface WatchViolation {
  /** The violated rule. */
  readonly rule: WatchRule;
  /** The name of the watch. */
  readonly watch: string;
  /** The affected resource. */
  readonly resource: string;
  /** The violation as text: a summary line, then the events and calls that show it. */
  readonly lines: readonly string[];
}

/** Identifies a violation. */
export type Place = Pick<WatchViolation, "rule" | "watch" | "resource">;

/** Builds a violation with the events and calls that show it. */
export function violation(
  place: Place,
  what: string,
  {
    events = [],
    operations = [],
  }: { readonly events?: readonly ObservedEvent[]; readonly operations?: readonly Operation[] },
): WatchViolation {
  const shown = events.map((event) => `  at ${event.at}: ${showEvent(event)}`);
  const calls = showHistory(operations).map((line) => `  ${line}`);
  return { ...place, lines: [`${place.watch}: ${what}`, ...shown, ...calls] };
}

/** Describes an event briefly. */
export function showEvent(event: ObservedEvent): string {
  if (!("resource" in event)) return event.type;
  return `${event.type} ${event.resource} ${JSON.stringify(event.body)} ${event.revision}`;
}
