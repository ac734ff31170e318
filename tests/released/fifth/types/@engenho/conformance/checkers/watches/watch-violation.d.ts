/** Describes a violated watch rule. */
import type { Operation } from "../linearizability/operation.ts";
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
export declare function violation(place: Place, what: string, { events, operations, }: {
    readonly events?: readonly ObservedEvent[];
    readonly operations?: readonly Operation[];
}): WatchViolation;
/** Describes an event briefly. */
export declare function showEvent(event: ObservedEvent): string;
//# sourceMappingURL=watch-violation.d.ts.map