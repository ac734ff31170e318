/** CONC: lists and snapshots that are taken while others write. */

import type { Capabilities, ResourceRef } from "@engenho/sdk";
import type { CheckContext } from "../../harness/check-context.ts";
import { fixturesOf } from "../../harness/fixtures.ts";
import { HistoryRecorder } from "../../harness/history-recorder.ts";
import { nextTurn } from "../../harness/next-turn.ts";
import { beside, fill, scripted, times } from "../../harness/lives/index.ts";
import type { Requirement } from "../requirement.ts";
import { assertOrder } from "./assert-order.ts";
import { concurrencyMust } from "./must.ts";

export const concurrencyReadRequirements: readonly Requirement[] = [
  concurrencyMust({
    id: "CONC-006",
    title:
      "A list that is taken beside writers has its place in the order of their writes: of each resource it shows what a `get` in its place would.",
    why: "A controller that lists after a write was acknowledged relies on finding it.",
    fix: "Answer each list with a state from after it was asked; a list that is under way began too early to be shared.",
    check: (context) => readsHaveAPlace(context, "list"),
    appliesTo: isLinearizable,
  }),
  concurrencyMust({
    id: "CONC-007",
    title: "A list that is taken beside writers shows all of its resources at one instant.",
    why: "Two resources that were never there together are compared by who reads the list.",
    fix: "Take all items from one version of the store: an immutable map, a read transaction, the system's own list call.",
    check: scripted(fill, ...times(2, [beside("list"), 4])),
    appliesTo: isLinearizable,
  }),
  concurrencyMust({
    id: "CONC-008",
    title:
      "A snapshot that is taken beside writers has what was acknowledged before it was asked for, and nothing that was written after it was answered.",
    why: "A backup without the write that was acknowledged before it loses that write.",
    fix: "Begin the snapshot after it was asked for, and never answer with one that was begun for somebody else.",
    check: (context) => readsHaveAPlace(context, "snapshot"),
    appliesTo: (capabilities) =>
      isLinearizable(capabilities) &&
      capabilities.snapshot !== "none" &&
      capabilities.verbs.includes("snapshot"),
  }),
];

function isLinearizable({ reads }: Capabilities): boolean {
  return reads === "linearizable";
}

/** After so many reads beside the same writes, the writes are slow, and a reader looks once in a millisecond. */
const hurriedReads = 2_000;

/** Two writers of two resources, and two readers at different paces. */
async function readsHaveAPlace(
  { backend, full }: CheckContext,
  verb: "list" | "snapshot",
): Promise<void> {
  const fixtures = fixturesOf(backend);
  const recorder = new HistoryRecorder();
  const refs: readonly [ResourceRef, ResourceRef] = [fixtures.ref("a"), fixtures.ref("b")];
  const write = async (client: number): Promise<void> => {
    for (let i = 0; i < (full ? 40 : 12); i++) {
      const ref = refs[(i + client) % 2] ?? refs[0];
      const value = i % 5 === 4 ? undefined : `${client}x${i}`;
      await recorder.write(client, backend, { ref, value });
      if (i % 3 === client) await nextTurn();
    }
  };
  let isWriting = true;
  const read = async (client: number): Promise<void> => {
    for (let i = 0; isWriting; i++) {
      await recorder[verb](client, backend, refs);
      if (i >= hurriedReads) await new Promise((resolve) => setTimeout(resolve, 1));
      else if (i % 2 === 0 || client === 3) await nextTurn();
    }
    await recorder[verb](client, backend, refs);
  };
  const writing = Promise.all([write(0), write(1)]).finally(() => {
    isWriting = false;
  });
  await Promise.all([writing, read(2), read(3)]);
  assertOrder(recorder.history, `a ${verb} beside writers`);
}
