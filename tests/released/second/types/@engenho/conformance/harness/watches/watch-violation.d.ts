/** What is wrong with what a watch has told, so that a person sees it. */
import type { Operation } from "../linearizability/operation.ts";
import type { ObservedEvent } from "./observed-watch.ts";
/**
 * What a watch owes: `ordered` (changes of a resource in the order in which they happened, the same for everybody), `unique`
 * (each once), `reliable` (none missing), `faithful` (what was written, and nothing else), `bookmarkable` (no bookmark for what
 * was not told).
 */
export type WatchRule = "ordered" | "unique" | "reliable" | "faithful" | "bookmarkable";
/** One thing that is wrong. */
export interface WatchViolation {
    /** What is broken. */
    readonly rule: WatchRule;
    /** The name of the watch. */
    readonly watch: string;
    /** What it is about. */
    readonly resource: string;
    /** To read: a line that says it, then the events and calls that show it. */
    readonly lines: readonly string[];
}
/** Where a violation is. */
export type Place = Pick<WatchViolation, "rule" | "watch" | "resource">;
/** A violation with what shows it. */
export declare function violation(place: Place, what: string, { events, operations, }: {
    readonly events?: readonly ObservedEvent[];
    readonly operations?: readonly Operation[];
}): WatchViolation;
/** An event in a few words. */
export declare function showEvent(event: ObservedEvent): string;
//# sourceMappingURL=watch-violation.d.ts.map