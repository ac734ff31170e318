/** Checks whether a concurrent history is linearizable. */
import { type Operation } from "./operation.ts";
/** Limits for {@link checkLinearizability}. */
export interface LinearizabilityOptions {
    /**
     * The number of search steps, over all resources, after which the verdict is `unknown`. Default:
     * 5,000,000. It is a count, so a history has the same verdict on every machine.
     */
    readonly maxSteps?: number | undefined;
}
/** The result of {@link checkLinearizability}. */
export type LinearizabilityVerdict = {
    /** For every resource there is an order that explains every result. */
    readonly verdict: "ok";
    /** The number of search steps used. */
    readonly steps: number;
} | {
    /** Some resource has no such order. */
    readonly verdict: "illegal";
    /** The number of search steps used. */
    readonly steps: number;
    /** The resource with the shortest illegal history. */
    readonly resource: string;
    /** That resource's shortest illegal history. */
    readonly operations: readonly Operation[];
    /** The number of the resource's operations that it omits. */
    readonly omitted: number;
    /** The history as text: a summary line, then one line per operation. */
    readonly lines: readonly string[];
} | {
    /** The step limit was reached for some resources. All others have a valid order. */
    readonly verdict: "unknown";
    /** The number of search steps used. */
    readonly steps: number;
    /** The undecided resources. */
    readonly resources: readonly string[];
};
/**
 * Checks linearizability: searches for an order of each resource's calls that explains every result
 * and respects real time. Resources are checked separately, and each starts absent.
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