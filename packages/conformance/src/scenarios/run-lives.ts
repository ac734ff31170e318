/** Has stores live through scripted and random steps, and tells the shortest life that goes wrong. */

import { assertLiving, type CheckContext, type LivingContext } from "../runner/check-context.ts";
import { isQuickLook } from "../runner/check-settings.ts";
import { errorLine } from "../runner/error-line.ts";
import { nextTurn } from "../runner/next-turn.ts";
import { currentScope } from "../runner/requirement-scope.ts";
import { isSkip } from "../runner/skip-signal.ts";
import { StoryError } from "../runner/story-error.ts";
import { Life, type LifeContext } from "./life.ts";
import { refOf } from "./model.ts";
import { Random } from "./random.ts";
import { tellReference } from "./references.ts";
import { resized, type Script, variation, withSize } from "./scripts.ts";
import type { Act } from "./steps/act.ts";
import { reopen } from "./steps/ends.ts";
import { compare } from "./steps/writes.ts";

type Check = (context: CheckContext) => Promise<void>;

/** One step of a life. */
interface Step {
  readonly act: Act;
  readonly seed: number;
  readonly size: number;
  /** Its place in the life that the seed makes. */
  readonly place: number;
}

/** A life that went wrong: the last step has failed. */
interface Failure {
  readonly error: unknown;
  readonly steps: readonly Step[];
  readonly story: readonly string[];
}

/** A quick look has no room for every script, nor for larger steps than this. */
const hurriedSize = 24;

/** A check of one short life. */
export function scripted(...script: Script): Check {
  return async (context) => {
    assertLiving(context);
    const isHurried = isQuickLook(context.lives);
    const sized = resized(script, (size) => (isHurried && size > 1_000 ? hurriedSize : size));
    await judgeLife(context, 0, [...sized, compare]);
  };
}

/** The same, skipped where the subject lacks the means: what cannot be tried has not passed. */
export function scriptedWith(
  means: "crash" | "damage" | "reopen" | "outside" | "cutPower",
  ...script: Script
): Check {
  return async (context) => {
    if (means === "outside") await context.outside();
    else if (context.subject?.[means] === undefined) context.skip(`the subject has no ${means}()`);
    if (means !== "outside" && context.subject?.reopen === undefined)
      context.skip("the subject has no reopen()");
    await scripted(...script)(context);
  };
}

/**
 * A check of every script, and then of lives that are dealt from a deck. By default neither the clock nor the seed decides which
 * scripts run, or how large. With a budget that goes on in rounds, each a variation of the first.
 */
export function living(scripts: readonly Script[], deck: Script): Check {
  return async (context) => {
    assertLiving(context);
    const { count, seconds = 0, only } = context.lives;
    const round = scripts.length + count;
    const isHurried = isQuickLook(context.lives);
    const end = performance.now() + 1_000 * seconds;
    const judge = (number: number): Promise<void> => {
      const random = new Random(context.seed + number);
      const script = scripts[number % round] ?? random.some([...deck, ...deck], 30);
      const varied = isHurried
        ? resized(script, (size) => Math.min(size, hurriedSize))
        : variation(script, Math.floor(number / round), random);
      return judgeLife({ ...context, isBroad: true }, number, [...varied, compare, reopen]);
    };
    if (only !== undefined) return await judge(Number.parseInt(only, 10));
    // In a hurry a random life comes first, as it has some of everything. Three seconds count as one life, on every machine.
    if (isHurried) for (let i = 0; i < seconds / 3; i++) await judge(round - 1 + i);
    else for (let i = 0; i < round || performance.now() < end; i++) await judge(i);
  };
}

/** Fails if the life goes wrong, with the shortest form of it that is found. */
async function judgeLife(context: LifeContext, number: number, script: Script): Promise<void> {
  const seed = context.seed + number;
  const random = new Random(seed);
  const all = script
    .map(withSize)
    .map(([act, size], place) => ({ act, size, seed: random.below(2 ** 31), place }));
  const { only } = context.lives;
  const failure = await live(context, seed, only === undefined ? all : chosen(all, only));
  if (failure === undefined) return;
  const { error, steps, story } =
    only === undefined ? await shrink(context, seed, failure) : failure;
  const kept = steps.map(({ place, size }) => `${place}x${size}`).join(",");
  throw new StoryError(errorLine(error), story, `${number}:${kept}`);
}

/** The steps that an earlier failure has named: `12:0x1,7x30`. */
function chosen(all: readonly Step[], only: string): readonly Step[] {
  return [...only.matchAll(/(\d+)x(\d+)/g)].flatMap(([, place, size]) => {
    const step = all[Number(place)];
    return step === undefined ? [] : [{ ...step, size: Number(size) }];
  });
}

/** Runs steps on a new store; undefined if all is well. */
async function live(
  context: LivingContext,
  seed: number,
  steps: readonly Step[],
): Promise<Failure | undefined> {
  const scope = currentScope();
  const life = await Life.begin(context, new Random(seed));
  let begun = 0;
  try {
    for (const { act, size, seed: own } of steps) {
      begun++;
      // What is counted against stores that never come to an end is counted for each step, and large ones get more.
      if (scope !== undefined) scope.excused = scope.progress + 100 * size;
      await life.changeHandle(new Random(own));
      await act(life, new Random(own), size);
      // A store in memory would keep the other requirements waiting.
      if (size > hurriedSize) await nextTurn();
    }
    await life.end();
    return undefined;
  } catch (error) {
    if (isSkip(error)) throw error;
    const story = [...life.story, ...background(life, errorLine(error))];
    // A store that hangs is closed with the check.
    life.abandon();
    return { error, steps: steps.slice(0, begun), story };
  }
}

/** Leaves out steps as long as the life goes wrong, and finds the least size of each: it is often a limit in the backend. */
async function shrink(context: LifeContext, seed: number, first: Failure): Promise<Failure> {
  const end = performance.now() + (context.isBroad ? 6_000 : 500);
  // So many whatever the clock says, unless each has to wait for something that does not come.
  let tries = context.isBroad && !errorLine(first.error).includes("--timeout") ? 12 : 0;
  let least = first;
  const fails = async (steps: readonly Step[]): Promise<boolean> => {
    const failure =
      tries-- > 0 || performance.now() < end ? await live(context, seed, steps) : undefined;
    if (failure !== undefined) least = failure;
    return failure !== undefined;
  };
  for (let size = least.steps.length - 1; size >= 1; size >>= 1)
    for (let from = least.steps.length - 1 - size; from >= 0; from -= size)
      await fails(least.steps.toSpliced(from, size));
  for (let i = 0; i < least.steps.length; i++)
    for (let passing = 0, step; (step = least.steps[i]) && step.size > passing + 1;) {
      const size = (passing + step.size) >> 1;
      if (!(await fails(least.steps.with(i, { ...step, size })))) passing = size;
    }
  return least;
}

/** The last events and writes of the watch and the resource that a failure names: a step of many writes does not tell them. */
function background(life: Life, message: string): readonly string[] {
  const told = [...new Set(life.model.log)].map((key) => ({
    key,
    text: tellReference(refOf(key)),
  }));
  const [named] = told
    .filter(({ text }) => message.includes(text))
    .sort((a, b) => b.text.length - a.text.length);
  const reader = life.watches.readers.find((each) => message.startsWith(each.name));
  const trail =
    reader === undefined
      ? []
      : [`(last events of that watch: ${reader.trail.join(", ") || "none"})`];
  if (named === undefined) return trail;
  const writes = life.model.history(named.key).filter(({ how }) => how !== "renewed");
  const last = writes
    .slice(-4)
    .map(
      ({ entry, revision = "unseen", step }) =>
        `in step ${step} ${entry === undefined ? "deleted" : `revision ${revision} (${entry.text})`}`,
    );
  return [...trail, `(last of ${writes.length} writes of ${named.text}: ${last.join("; ")})`];
}
