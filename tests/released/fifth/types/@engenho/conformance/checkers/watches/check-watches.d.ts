/** Checks the events of watches against the history of concurrent writers. */
import type { Operation } from "../linearizability/operation.ts";
import { type ObservedWatch } from "./observed-watch.ts";
import { type WatchViolation } from "./watch-violation.ts";
/** The result of {@link checkWatches}. */
export type WatchVerdict = {
    /** Every event is consistent with the history, and none is missing. */
    readonly verdict: "ok";
    /** The number of events checked. */
    readonly events: number;
} | {
    /** At least one rule is violated. */
    readonly verdict: "illegal";
    /** The number of events checked. */
    readonly events: number;
    /** Every violation, grouped by watch. Never empty. */
    readonly violations: readonly WatchViolation[];
};
/**
 * Checks that each watch delivered every acknowledged change once, in order and as written, unless
 * a `reset` and a replay cover it. Also checks that all watches agree on the order of each
 * resource's changes, that no bookmark is ahead of an undelivered change, and that each reader ends
 * with the final state. Changes are matched by resource and revision, so the history must include
 * revisions.
 *
 * @example
 * const put = { client: 1, resource: "a", input: { verb: "apply", body: "1" } } as const;
 * const history = [
 *   { ...put, result: { type: "created", revision: "r1" }, call: 2, return: 3 },
 * ] as const;
 * const events = [{ type: "bookmark", at: 1 }] as const;
 * const final = [{ resource: "a", body: "1", revision: "r1" }];
 * checkWatches(history, [{ name: "all", events, final }]).verdict;
 * // "illegal": the write is missing
 */
export declare function checkWatches(history: readonly Operation[], watches: readonly ObservedWatch[]): WatchVerdict;
//# sourceMappingURL=check-watches.d.ts.map