/** Checks that a round's history is linearizable, and that its watches agree with it. */

import {
  checkLinearizability,
  checkWatches,
  type ObservedWatch,
  type Operation,
  type WatchViolation,
} from "@engenho/conformance";

/** The result of a round. */
export interface RoundResult {
  readonly fault: string;
  readonly operations: number;
  readonly unknown: number;
  readonly refused: number;
  readonly events: number;
  readonly resets: number;
  /** Lines that describe the violations. Empty if there are none. */
  readonly violations: readonly string[];
}

export function checkRound(
  fault: string,
  history: readonly Operation[],
  watches: readonly ObservedWatch[],
): RoundResult {
  const linearizable = checkLinearizability(history);
  const watched = checkWatches(history, watches);
  const ofClients =
    linearizable.verdict === "illegal"
      ? linearizable.lines
      : linearizable.verdict === "unknown"
        ? [`not decided: ${linearizable.resources.join(", ")}`]
        : [];
  const ofWatches = watched.verdict === "ok" ? [] : shortestOf(watched.violations);
  const count = (type: Operation["result"]["type"]): number =>
    history.filter(({ result }) => result.type === type).length;
  return {
    fault,
    operations: history.length,
    unknown: count("unknown"),
    refused: count("refused"),
    events: watched.events,
    resets: watches.flatMap(({ events }) => events).filter(({ type }) => type === "reset").length,
    violations: [...ofClients, ...ofWatches],
  };
}

/**
 * Returns only the shortest violation, which is the easiest to read. One lost event appears in
 * every watch.
 */
function shortestOf(violations: readonly WatchViolation[]): readonly string[] {
  const [shortest] = violations.toSorted((a, b) => a.lines.length - b.lines.length);
  const others = violations.length - 1;
  return [...(shortest?.lines ?? []), ...(others > 0 ? [`(${others} more in watches)`] : [])];
}
