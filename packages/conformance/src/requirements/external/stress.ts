/**
 * The long scenarios of the external profile. Sizes slightly exceed common page, batch and log
 * sizes: 128, 1,024 and 2,048.
 */

import {
  applyAll,
  changeAndRevertExternally,
  closeFirstHandle,
  closeSecondHandle,
  disconnectDuringWrites,
  endRandomWatch,
  firstCallsAfterExternalWrite,
  floodExternally,
  openHandleDuringWrites,
  openRandomWatch,
  optional,
  raceOnRevision,
  randomWrites,
  repeat,
  restoreLastSnapshot,
  restoreWhileDisconnected,
  restoreWhileReading,
  resumeSavedCursors,
  revertAndRecreate,
  saveListCursors,
  scenario,
  type Script,
  stressScenarios,
  switchToNewStore,
  throughRelay,
  useLargeBodies,
  verifyAll,
  verifyAllHandles,
  watchAll,
  writeExternally,
  writeRandomly,
  writeThroughAllHandles,
} from "../../checks/scenarios/index.ts";
import { paces } from "../../checks/scenarios/pause.ts";
import { externalMust, inSection } from "../chapters.ts";
import { canDisconnect } from "../conditions.ts";
import type { Requirement } from "../requirement.ts";
import { withDeletesDuringOpen } from "./deletes-during-open.ts";

export const externalStressRequirements: readonly Requirement[] = inSection("external writes", [
  externalMust({
    id: "EXT-013",
    title:
      "All handles of a store converge on the same state, however many handles and other clients write to it.",
    why: "A client whose copy has missed a change undoes other clients' work.",
    fix: "Check how a newly opened handle joins its initial load to the change stream. No change may fall between them. In `load`, leave out a key that was deleted after you listed it.",
    cost: "stress",
    handles: 4,
    reliesOn: ["EXT-008", "CONC-013"],
    check: withDeletesDuringOpen(
      stressScenarios({
        scripts: [
          [
            applyAll(),
            ...paces.flatMap((pace) =>
              repeat(5, openHandleDuringWrites({ pace, writes: pace === "callbacks" ? 40 : 200 })),
            ),
          ],
          [
            applyAll(),
            watchAll(),
            openHandleDuringWrites({ writes: 4 }),
            watchAll(),
            ...repeat(
              3,
              writeThroughAllHandles({ count: 30 }),
              raceOnRevision({ writers: 4 }),
              ...repeat(12, raceOnRevision({ writers: 2 })),
            ),
            restoreWhileReading({ count: 6 }),
            verifyAllHandles(),
            writeRandomly({ times: 30 }),
            verifyAllHandles(),
            resumeSavedCursors({ count: 8 }),
            closeSecondHandle(),
            applyAll(),
            verifyAllHandles(),
          ],
          [applyAll(), ...firstCallsAfterExternalWrite, watchAll(), changeAndRevertExternally()],
          [
            openHandleDuringWrites(),
            watchAll(),
            openHandleDuringWrites(),
            watchAll(),
            restoreWhileReading({ count: 500 }),
            verifyAllHandles(),
            closeFirstHandle(),
          ],
          [
            useLargeBodies({ kiB: 140 }),
            openHandleDuringWrites(),
            watchAll(),
            floodExternally({ count: 20 }),
            ...repeat(6, raceOnRevision({ writers: 2 })),
            writeThroughAllHandles({ count: 8 }),
            openHandleDuringWrites({ writes: 8 }),
          ],
          [
            floodExternally({ count: 20 }),
            saveListCursors(),
            watchAll(),
            floodExternally({ count: 1_100 }),
            resumeSavedCursors({ count: 2 }),
            openHandleDuringWrites({ pace: "turns", writes: 100 }),
            openHandleDuringWrites({ pace: "milliseconds", writes: 200 }),
            floodExternally({ count: 140 }),
            restoreLastSnapshot(),
            verifyAllHandles(),
          ],
        ],
        stepPool: [
          ...randomWrites,
          ...repeat(
            3,
            writeExternally({ count: 3 }),
            openHandleDuringWrites({ writes: 6 }),
            openRandomWatch(),
          ),
          closeSecondHandle(),
          endRandomWatch(),
          revertAndRecreate(),
          raceOnRevision({ writers: 6 }),
          restoreWhileReading({ count: 10 }),
          verifyAllHandles(),
        ],
      }),
    ),
  }),
  externalMust({
    id: "EXT-014",
    title:
      "After its connection breaks and recovers, a handle shows what other clients wrote in the meantime. Its watches deliver those changes, reset, or reject with `unavailable`, `timeout` or, with a warning, `internal`.",
    why: "Notifications sent while a client is disconnected are lost, which would leave its cache wrong permanently.",
    fix: "Replace a connection or session that has broken or timed out, and never give up on that. After reconnecting, continue from the last position seen, or reload everything.",
    appliesTo: canDisconnect,
    handles: 3,
    cost: "slow",
    reliesOn: ["EXT-020"],
    check: throughRelay(
      scenario(
        applyAll(),
        optional(watchAll()),
        ...[6, 7, 8, 10, 2_200, 300, 140].flatMap((n): Script => [
          disconnectDuringWrites({ externalWrites: n }),
          verifyAll(),
          writeRandomly({ times: 4 }),
        ]),
        switchToNewStore(),
        disconnectDuringWrites({ externalWrites: 1_100 }),
        verifyAll(),
        switchToNewStore(),
        optional(restoreWhileDisconnected({ appliesBefore: 2, count: 300 })),
        switchToNewStore(),
        optional(restoreWhileDisconnected({ appliesBefore: 0, count: 1_100 })),
        switchToNewStore(),
        useLargeBodies({ kiB: 140 }),
        disconnectDuringWrites({ externalWrites: 20 }),
      ),
    ),
  }),
]);
