/** Resizes scripts, and varies them for runs with a time budget. */

import type { Random } from "./random.ts";
import { largeStepSize, repeat, type Script } from "./step.ts";
import { useLargeBodies } from "./steps/contents.ts";
import { corruptAndRepair } from "./steps/corruption.ts";
import { openHandleDuringWrites } from "./steps/other-clients.ts";
import { writeWithoutWaiting } from "./steps/races.ts";
import { crashAndRecover, reopen } from "./steps/reopening.ts";
import { restoreWhileReading } from "./steps/snapshots.ts";
import { resumeSavedCursors, saveListCursors, watchAll } from "./steps/watches.ts";

/** Varied scripts stay this small, so that many of them can run. */
const largestVariedSize = 300;

/** About this many random steps go into a script, but not before every step of a short one. */
const interludesPerScript = 6;
const maxInterludeChance = 0.6;

/** The script with each step's size changed. */
export function resized(script: Script, resize: (size: number) => number): Script {
  return script.map((each) => ({ ...each, size: resize(each.size) }));
}

/** Steps that can be inserted between any two others. */
const interludes: Script = [
  reopen(),
  crashAndRecover(),
  watchAll(),
  saveListCursors(),
  openHandleDuringWrites(),
  corruptAndRepair({ repair: "apply" }),
  corruptAndRepair({ repair: "delete" }),
  ...repeat(
    2,
    resumeSavedCursors({ count: 3 }),
    restoreWhileReading({ count: 3 }),
    writeWithoutWaiting({ count: 6 }),
    useLargeBodies({ kiB: 5 }),
  ),
];

/**
 * The script for one round. A bug may need two steps that no script combines, so later rounds
 * insert random steps, and stay small so that many can run. Every third round instead runs only the
 * large scripts, at five times their size.
 */
export function variation(script: Script, round: number, random: Random): Script {
  if (round === 0) return script;
  const isLarge = script.some(({ size }) => size > largeStepSize);
  if (round % 3 === 2)
    return isLarge ? resized(script, (size) => (size > largeStepSize ? 5 * size : size)) : [];
  return resized(script, (size) => Math.min(size, largestVariedSize)).flatMap((each) =>
    random.chance(Math.min(maxInterludeChance, interludesPerScript / script.length))
      ? [random.pick(interludes), each]
      : [each],
  );
}
