/** Drivers that commit their queued writes together, and mix up the results. */

import { nextTurn } from "@engenho/sdk";
import type { Mutant } from "../mutant.ts";
import type { Parts } from "../subjects/remote/driver.ts";
import { remote, type RemoteBug } from "../subjects/remote/subject.ts";

type Result = Awaited<ReturnType<Parts["commit"]>>;

/** Treats the commits of one turn as a batch, and changes its results if it has both kinds. */
function inBatches(change: (results: readonly Result[]) => readonly Result[]): RemoteBug {
  return (inner, _handle, reached) => {
    let filling: Promise<Result>[] = [];
    return {
      async commit(transaction) {
        const batch = filling;
        const index = batch.push(nextTurn().then(() => inner.commit(transaction))) - 1;
        await nextTurn();
        if (filling === batch) filling = [];
        const results = await Promise.all(batch);
        const isMixed = new Set(results.map((result) => result === "conflict")).size > 1;
        if (isMixed) reached();
        return (isMixed ? change(results) : results)[index] ?? "conflict";
      },
    };
  };
}

export const batchMutants: readonly Mutant[] = [
  {
    id: "conflict-fails-batch",
    title: "reports a conflict for every write of a batch in which one has a conflict",
    breaks: ["CONC-017"],
    make: remote(inBatches((results) => results.map(() => "conflict"))),
  },
  {
    id: "batch-results-shifted",
    title: "matches a batch's results to its writes by index, although conflicts return no row",
    breaks: ["CONC-017"],
    make: remote(inBatches((results) => results.filter((result) => result !== "conflict"))),
  },
];
