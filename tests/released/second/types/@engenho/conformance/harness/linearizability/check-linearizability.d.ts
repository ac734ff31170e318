/** Judges whether a history of concurrent clients could have happened one call after another. */
import { type Operation } from "./operation.ts";
/** How far a judgement may go. */
export interface LinearizabilityOptions {
    /**
     * How many operations it may try to place, over all resources, until it says `unknown`. Default 5,000,000.
     * Counted and not timed, so that the same history has the same verdict everywhere.
     */
    readonly maxSteps?: number | undefined;
}
/** What became of a history. */
export type LinearizabilityVerdict = {
    /** For every resource there is an order that explains every result. */
    readonly verdict: "ok";
    /** How many operations were tried in some place. */
    readonly steps: number;
} | {
    /** For a resource there is no such order. */
    readonly verdict: "illegal";
    /** How many operations were tried in some place. */
    readonly steps: number;
    /** The one whose illegal history is the shortest. */
    readonly resource: string;
    /** That history. */
    readonly operations: readonly Operation[];
    /** How many operations of the resource are not in it. */
    readonly omitted: number;
    /** The same to read: a line about it, then one for each operation. */
    readonly lines: readonly string[];
} | {
    /** The steps did not suffice for some resources, and the others have an order. */
    readonly verdict: "unknown";
    /** How many operations were tried in some place. */
    readonly steps: number;
    /** Those that are not decided. */
    readonly resources: readonly string[];
};
/**
 * Looks for an order of the calls of each resource that explains every result and puts what had returned before what was
 * called later: that is linearizability. Resources are judged one by one, and begin absent.
 *
 * Throws a TypeError for an operation that returns before it is called.
 *
 * @example
 * const put = { client: 1, resource: "a", input: { verb: "apply", body: "1" } } as const;
 * const get = { client: 2, resource: "a", input: { verb: "get" } } as const;
 * checkLinearizability([
 *   { ...put, result: { type: "created", revision: "r1" }, call: 1, return: 2 },
 *   { ...get, result: { type: "not_found" }, call: 3, return: 4 },
 * ]).verdict; // "illegal": the read came after the write
 */
export declare function checkLinearizability(history: readonly Operation[], options?: LinearizabilityOptions): LinearizabilityVerdict;
//# sourceMappingURL=check-linearizability.d.ts.map