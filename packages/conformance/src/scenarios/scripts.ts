/** Scripts of lives, and how a run with time to spare varies them. */

import type { Random } from "./random.ts";
import type { Act } from "./steps/act.ts";
import { heavy } from "./steps/contents.ts";
import { damage } from "./steps/damage.ts";
import { kill, restart } from "./steps/openings.ts";
import { join } from "./steps/others.ts";
import { parallel } from "./steps/races.ts";
import { restore } from "./steps/snapshots.ts";
import { follow, mark, resume } from "./steps/watches.ts";

/** Steps, each with its size where that is not 1. */
export type Script = readonly (Act | readonly [act: Act, size: number])[];

export function withSize(step: Script[number]): readonly [act: Act, size: number] {
  return typeof step === "function" ? [step, 1] : step;
}

export function resized(script: Script, sized: (size: number) => number): Script {
  return script.map(withSize).map(([act, size]) => [act, sized(size)]);
}

/** The same steps several times; each makes choices of its own. */
export function times(count: number, ...script: Script): Script {
  return Array.from({ length: count }, () => script).flat();
}

/** What may happen to a store between any two steps. */
const interludes: Script = [
  ...[restart, kill, follow, mark, join(), damage("apply"), damage("delete")],
  ...times(2, [resume, 3], [restore, 3], [parallel, 6], [heavy, 5]),
];

/**
 * The script of a round. A bug may need two things that no script has together, so that later rounds put interludes
 * between the steps, and are small to be many. Every third has only the large scripts, five times as large.
 */
export function variation(script: Script, round: number, random: Random): Script {
  if (round === 0) return script;
  const isLarge = script.some((step) => withSize(step)[1] > 100);
  if (round % 3 === 2) return isLarge ? resized(script, (n) => (n > 100 ? 5 * n : n)) : [];
  return resized(script, (size) => Math.min(size, 300)).flatMap((step) =>
    random.chance(Math.min(0.6, 6 / script.length)) ? [random.pick(interludes), step] : [step],
  );
}
