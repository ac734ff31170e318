/** Judges what watches have told beside the history of those who wrote meanwhile. */
import type { Operation } from "../linearizability/operation.ts";
import { type ObservedWatch } from "./observed-watch.ts";
import { type WatchViolation } from "./watch-violation.ts";
/** What became of the watches. */
export type WatchVerdict = {
    /** Everything that was told could follow, and nothing is missing. */
    readonly verdict: "ok";
    /** How many events were looked at. */
    readonly events: number;
} | {
    /** Something is wrong. */
    readonly verdict: "illegal";
    /** How many events were looked at. */
    readonly events: number;
    /** All that was found, watch by watch: never empty. */
    readonly violations: readonly WatchViolation[];
};
/**
 * Looks whether each watch has told every acknowledged change once, in order and as it was written, or a `reset` and a replay
 * that cover it; whether all of them tell the same changes of each resource one after another, those too whose
 * outcome nobody was told; whether no bookmark is ahead; and whether their readers end up with what there is. Changes are
 * known by resource and revision, so that the history has to have them.
 *
 * @example
 * const put = { client: 1, resource: "a", input: { verb: "apply", body: "1" } } as const;
 * const history = [{ ...put, result: { type: "created", revision: "r1" }, call: 2, return: 3 }] as const;
 * const events = [{ type: "bookmark", at: 1 }] as const;
 * const final = [{ resource: "a", body: "1", revision: "r1" }];
 * checkWatches(history, [{ name: "all", events, final }]).verdict; // "illegal": the write is missing
 */
export declare function checkWatches(history: readonly Operation[], watches: readonly ObservedWatch[]): WatchVerdict;
//# sourceMappingURL=check-watches.d.ts.map