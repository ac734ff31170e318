/**
 * The long scenarios of the watch profile. Sizes slightly exceed common page, batch and log sizes:
 * 128, 1,024 and 2,048.
 */

import {
  applyAll,
  applyMany,
  applyOtherEncodings,
  crashAndRecover,
  deleteOne,
  endRandomWatch,
  fallBehindRepeatedly,
  fillWatchBuffer,
  openManyWatches,
  openRandomWatch,
  randomWrites,
  reopen,
  reopenAndVerify,
  repeat,
  restoreLastSnapshot,
  restoreWhileReading,
  resumeFromEachEvent,
  resumeFromOldCursors,
  resumeSavedCursors,
  revertAndRecreate,
  rewriteOne,
  saveListCursors,
  scenario,
  type Script,
  stallReaders,
  stayIdle,
  stressScenarios,
  toggleRandomReader,
  useLargeBodies,
  verifyAll,
  watchAll,
  writeRandomly,
  writeWithoutWaiting,
} from "../../checks/scenarios/index.ts";
import { isQuick, thoroughSeconds } from "../../stores/check-settings.ts";
import { inSection, watchMust } from "../chapters.ts";
import type { Requirement } from "../requirement.ts";

export const watchStressRequirements: readonly Requirement[] = inSection("watch", [
  watchMust({
    id: "WATCH-038",
    title:
      "After a long idle period, a watch delivers the next change or rejects with `unavailable` or `timeout`. It never ends or misses changes silently.",
    why: "Most watches are idle most of the time, and their readers assume that no events means no changes.",
    fix: "Check idle timeouts and anything that expires with age. After reconnecting, continue from the last position.",
    handles: 4,
    cost: "sleeping",
    check: (context) => {
      const isThorough = context.stressSeconds >= thoroughSeconds;
      const seconds = isQuick(context.size) ? 1 : isThorough ? 65 : 5;
      return scenario(
        applyAll(),
        saveListCursors(),
        watchAll(),
        applyMany({ count: 3 }),
        stayIdle({ seconds }),
      )(context);
    },
  }),
  watchMust({
    id: "WATCH-034",
    title:
      "A reader that follows the rules of `WatchEvent` ends up with the state that `list` returns, whatever is written and however slowly it reads.",
    why: "Every user of a watch depends on its copy converging to the store's state.",
    fix: "Repeat the failing scenario with the printed command, and follow the watch named in the failure.",
    cost: "stress",
    check: stressScenarios({
      scripts: [
        // The second stall lets the reader take one event, so that a ring buffer wraps around
        // before it grows.
        [
          resumeFromOldCursors({ writes: 2_200 }),
          crashAndRecover(),
          resumeFromOldCursors({ writes: 12 }),
          watchAll(),
          stallReaders(),
          rewriteOne({ times: 5 }),
          stallReaders(),
          rewriteOne({ times: 270 }),
        ],
        [
          useLargeBodies({ kiB: 300 }),
          resumeFromOldCursors({ writes: 70 }),
          fillWatchBuffer({ excess: 0, bufferLimit: 18 }),
        ],
        [
          fallBehindRepeatedly({ bufferLimit: 3, times: 10 }),
          resumeFromEachEvent(),
          fallBehindRepeatedly({ bufferLimit: 1, times: 5 }),
          fallBehindRepeatedly({ bufferLimit: 10, times: 5 }),
          restoreWhileReading({ count: 4 }),
          writeRandomly({ times: 10 }),
          restoreLastSnapshot(),
          applyAll(),
        ],
        [
          applyAll(),
          watchAll(),
          applyMany({ count: 8 }),
          writeRandomly({ times: 20 }),
          resumeFromEachEvent(),
          restoreWhileReading({ count: 6 }),
          writeRandomly({ times: 6 }),
          resumeFromEachEvent(),
        ],
        [
          openManyWatches({ count: 70 }),
          watchAll({ formats: 4 }),
          applyOtherEncodings(),
          revertAndRecreate(),
          applyAll(),
          stallReaders(),
          ...repeat(3, restoreWhileReading({ count: 3 })),
          applyAll(),
        ],
        ...[reopen(), crashAndRecover(), restoreLastSnapshot()].map((end): Script => [
          rewriteOne({ times: 3 }),
          saveListCursors(),
          applyMany({ count: 4 }),
          deleteOne(),
          saveListCursors(),
          end,
          resumeSavedCursors({ count: 4 }),
          applyAll(),
          writeRandomly({ times: 30 }),
          resumeSavedCursors({ count: 4 }),
          end,
          rewriteOne({ times: 12 }),
          resumeSavedCursors({ count: 8 }),
        ]),
      ],
      stepPool: [
        ...randomWrites,
        ...repeat(3, openRandomWatch(), openRandomWatch(), endRandomWatch(), toggleRandomReader()),
        fallBehindRepeatedly({ bufferLimit: 2, times: 3 }),
        writeRandomly({ times: 20 }),
        writeWithoutWaiting({ count: 20 }),
        restoreWhileReading({ count: 8 }),
        verifyAll(),
        reopenAndVerify(),
      ],
    }),
  }),
]);
