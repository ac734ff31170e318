/** Checks whether a concurrent history is linearizable. */

import { isVoid, type Operation } from "./operation.ts";
import { absent } from "./resource-model.ts";
import { searchOrder } from "./search.ts";
import { type IllegalHistory, shorteningSteps, shortestIllegal } from "./shortest-illegal.ts";
import { showHistory } from "./show-history.ts";

/** Limits for {@link checkLinearizability}. */
export interface LinearizabilityOptions {
  /**
   * The number of search steps, over all resources, after which the verdict is `unknown`. Default:
   * 5,000,000. It is a count, so a history has the same verdict on every machine.
   */
  readonly maxSteps?: number | undefined;
}

/** The result of {@link checkLinearizability}. */
export type LinearizabilityVerdict =
  | {
      /** For every resource there is an order that explains every result. */
      readonly verdict: "ok";
      /** The number of search steps used. */
      readonly steps: number;
    }
  | {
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
    }
  | {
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
export function checkLinearizability(
  history: readonly Operation[],
  options: LinearizabilityOptions = {},
): LinearizabilityVerdict {
  const { maxSteps = 5_000_000 } = options;
  let steps = 0;
  const undecided: string[] = [];
  let shortest: { readonly resource: string; readonly history: IllegalHistory } | undefined;
  for (const [resource, operations] of byResource(history)) {
    const outcome = searchOrder(operations, { initial: absent, maxSteps: maxSteps - steps });
    steps += outcome.steps;
    if (outcome.verdict === "unknown") undecided.push(resource);
    if (outcome.verdict !== "illegal") continue;
    const illegal = shortestIllegal(operations, Math.max(shorteningSteps, outcome.steps));
    const isShorter = illegal.operations.length < (shortest?.history.operations.length ?? Infinity);
    if (isShorter) shortest = { resource, history: illegal };
  }
  if (shortest !== undefined) return verdictOf(shortest.resource, shortest.history, steps);
  return undecided.length > 0
    ? { verdict: "unknown", steps, resources: undecided }
    : { verdict: "ok", steps };
}

function verdictOf(
  resource: string,
  { operations, omitted, startsEmpty }: IllegalHistory,
  steps: number,
): LinearizabilityVerdict {
  const beginning = startsEmpty ? ", which did not exist at the start" : "";
  const others = omitted === 0 ? "" : ` (calls omitted: ${omitted})`;
  const lines = [
    `${resource}${beginning}: no order of these calls explains their results${others}`,
    ...showHistory(operations),
  ];
  return { verdict: "illegal", steps, resource, operations, omitted, lines };
}

function byResource(history: readonly Operation[]): ReadonlyMap<string, readonly Operation[]> {
  const parts = new Map<string, Operation[]>();
  for (const operation of history) {
    if (!(operation.return >= operation.call) || operation.call === Infinity)
      throw new TypeError(
        `a call at ${operation.call} cannot have returned at ${operation.return}`,
      );
    if (isVoid(operation)) continue;
    parts.getOrInsert(operation.resource, []).push(operation);
  }
  return parts;
}
