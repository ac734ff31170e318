/** Checkers with one bug each. Each alters the input or the verdict of the real checker. */

import { checkLinearizability } from "../../../src/checks/linearizability/check-linearizability.ts";
import type { Operation } from "../../../src/checks/linearizability/operation.ts";

/** Returns whether a history is linearizable. */
export type Checker = (history: readonly Operation[]) => "ok" | "illegal" | "unknown";

/** The real checker. */
export const correctChecker: Checker = (history) => checkLinearizability(history).verdict;

/** A bug, and whether it gives wrong verdicts on legal or on illegal histories. */
export interface CheckerMutant {
  readonly title: string;
  readonly isWrongAbout: "legal" | "illegal";
  readonly check: Checker;
}

export const checkerMutants: readonly CheckerMutant[] = [
  {
    title: "ignores real-time order",
    isWrongAbout: "illegal",
    check: changing((each) => ({
      ...each,
      call: 0,
      return: each.return === Infinity ? Infinity : 1,
    })),
  },
  {
    title: "assumes that calls take effect in call order",
    isWrongAbout: "legal",
    check: changing((each) =>
      each.result.type === "unknown" ? each : { ...each, return: each.call },
    ),
  },
  {
    title: "assumes that a write with an unknown outcome never happened",
    isWrongAbout: "legal",
    check: changing((each) => (each.result.type === "unknown" ? undefined : each)),
  },
  {
    title: "lets a write with an unknown outcome happen at any later time",
    isWrongAbout: "illegal",
    check: changing((each) =>
      each.result.type === "unknown" ? { ...each, return: Infinity } : each,
    ),
  },
  {
    title: "treats a refused write as unknown",
    isWrongAbout: "illegal",
    check: changing((each) =>
      each.result.type === "refused" ? { ...each, result: { type: "unknown" } } : each,
    ),
  },
  {
    title: "ignores the revisions of reads",
    isWrongAbout: "illegal",
    check: changing((each) =>
      each.result.type === "found"
        ? { ...each, result: { type: "found", body: each.result.body } }
        : each,
    ),
  },
  {
    title: "ignores bodies",
    isWrongAbout: "legal",
    check: changing(({ input, result, ...each }) => ({
      ...each,
      input: input.verb === "apply" ? { ...input, body: "" } : input,
      result: result.type === "found" ? { ...result, body: "" } : result,
    })),
  },
  {
    title: "ignores preconditions",
    isWrongAbout: "illegal",
    check: changing((each) => {
      if (each.result.type === "conflict") return undefined;
      if (each.input.verb === "get") return each;
      const { ifRevision: _, ...input } = each.input;
      return { ...each, input };
    }),
  },
  {
    title: "ignores reads",
    isWrongAbout: "illegal",
    check: changing((each) => (each.input.verb === "get" ? undefined : each)),
  },
  {
    title: "treats all resources as one",
    isWrongAbout: "legal",
    check: changing((each) => ({ ...each, resource: "all" })),
  },
  {
    title: "checks only the first resource",
    isWrongAbout: "illegal",
    check: (history) =>
      correctChecker(history.filter(({ resource }) => resource === history[0]?.resource)),
  },
  {
    title: "accepts a history with a legal prefix",
    isWrongAbout: "illegal",
    check: (history) => correctChecker(history.slice(0, -1)),
  },
];

function changing(change: (each: Operation) => Operation | undefined): Checker {
  return (history) =>
    correctChecker(
      history.flatMap((each) => {
        const changed = change(each);
        return changed === undefined ? [] : [changed];
      }),
    );
}
