/**
 * The long scenarios of the snapshot profile. Sizes slightly exceed common page, batch and log
 * sizes: 128, 1,024 and 2,048.
 */

import {
  applyAll,
  applyMany,
  applyRandom,
  crashAndRecover,
  crashDuringAtomicRestore,
  deleteMany,
  getEverything,
  interruptRestore,
  moveToNewStore,
  openRandomWatch,
  randomWrites,
  reopen,
  reopenAndVerify,
  repeat,
  replaceAll,
  restoreLastSnapshot,
  restoreShuffled,
  restoreWhileReading,
  restoreWithDuplicate,
  rewritePastOldRevisions,
  stressScenarios,
  takeSnapshot,
  useLargeBodies,
  verifyAll,
  watchAll,
  writeDuringRestore,
  writeRandomly,
} from "../../checks/scenarios/index.ts";
import { paces } from "../../checks/scenarios/pause.ts";
import { inSection, snapshotMust } from "../chapters.ts";
import { supportsRestore } from "../conditions.ts";
import type { Requirement } from "../requirement.ts";

export const snapshotStressRequirements: readonly Requirement[] = inSection("snapshots", [
  snapshotMust({
    id: "SNAP-024",
    title:
      "Lists, snapshots and counts stay correct in large stores and across any sequence of restores, deletes and recreations.",
    why: "Paging, batching and caching that work for ten resources often fail beyond a thousand.",
    fix: "Check everything that is split into parts: list pages, restore batches, and the cleanup of the previous state.",
    appliesTo: supportsRestore,
    cost: "stress",
    handles: 4,
    reliesOn: ["CORE-118"],
    check: stressScenarios({
      scripts: [
        [
          applyAll(),
          restoreWithDuplicate({ count: 1_100 }),
          restoreWhileReading({ count: 2_100 }),
          reopen(),
          rewritePastOldRevisions(),
          verifyAll(),
          restoreWhileReading({ count: 3 }),
        ],
        [
          applyAll(),
          crashDuringAtomicRestore({ count: 1_100 }),
          verifyAll(),
          crashAndRecover(),
          rewritePastOldRevisions(),
          restoreWhileReading({ count: 3 }),
        ],
        [
          restoreWhileReading({ count: 512 }),
          getEverything(),
          restoreWhileReading({ count: 250 }),
          getEverything(),
          replaceAll(),
          getEverything(),
          deleteMany({ count: 140 }),
          getEverything(),
        ],
        [
          watchAll(),
          restoreShuffled({ count: 140 }),
          ...paces.map((pace) => writeDuringRestore({ pace })),
        ],
        [
          useLargeBodies({ kiB: 140 }),
          applyMany({ count: 3 }),
          restoreWithDuplicate({ count: 9 }),
          crashDuringAtomicRestore({ count: 9 }),
          restoreWhileReading({ count: 9 }),
          writeDuringRestore({ pace: "turns" }),
          interruptRestore({ by: "abort", count: 9 }),
        ],
        [
          applyAll(),
          takeSnapshot(),
          watchAll(),
          ...repeat(
            2,
            restoreLastSnapshot(),
            writeRandomly({ times: 10 }),
            restoreLastSnapshot(),
            restoreLastSnapshot(),
            crashAndRecover(),
          ),
          ...repeat(12, restoreWhileReading({ count: 2 }), reopen()),
        ],
        [
          applyAll(),
          watchAll(),
          ...repeat(
            5,
            interruptRestore({ by: "abort", count: 30 }),
            interruptRestore({ by: "restore", count: 12 }),
            restoreWithDuplicate({ count: 8 }),
            applyRandom(),
          ),
        ],
      ],
      stepPool: [
        ...randomWrites,
        applyMany({ count: 30 }),
        deleteMany({ count: 20 }),
        ...repeat(
          2,
          restoreWhileReading({ count: 20 }),
          takeSnapshot(),
          restoreLastSnapshot(),
          reopenAndVerify(),
          openRandomWatch(),
        ),
        interruptRestore({ by: "abort", count: 10 }),
        restoreWithDuplicate({ count: 10 }),
        moveToNewStore(),
      ],
    }),
  }),
]);
