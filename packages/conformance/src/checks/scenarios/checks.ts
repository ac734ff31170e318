/** Turns scripts into the checks of requirements. */

import { assertRunnerContext, type CheckContext } from "../../stores/check-context.ts";
import { isQuickMode } from "../../stores/check-settings.ts";
import { splittable } from "../splittable.ts";
import { notApplicable } from "./not-applicable.ts";
import { Random } from "./random.ts";
import { runScenario } from "./run-scenario.ts";
import { resized, variation } from "./scripts.ts";
import type { Script } from "./step.ts";
import { reopenAndVerify } from "./steps/crashes.ts";
import { verifyAll } from "./steps/writes.ts";
import { hasOwnStores, withOwnStores } from "../own-stores.ts";

type Check = (context: CheckContext) => Promise<void>;

/** The largest step size in quick mode. */
const quickSize = 24;

/**
 * A check that runs one short script on a new store, and then compares the whole store with the
 * model. If the backend cannot run a step that is not optional, the requirement is not applicable.
 */
export function scenario(...script: Script): Check {
  return withOwnStores(async (context) => {
    const unmet = await runFocused(context, script);
    if (unmet !== undefined) notApplicable(context, `the check needs ${unmet}`);
  });
}

/** Like `scenario`, for a limit that many real systems have. `--quick` does not reduce its size. */
export function limitScenario(...script: Script): Check {
  return withOwnStores((context) => {
    const { lives } = context;
    const whole = lives?.keepsLimits === true && { lives: { ...lives, seconds: undefined } };
    return scenario(...script)({ ...context, ...whole });
  });
}

/**
 * Like `scenario`, for a declared capability that only this hook can test. Without the hook, the
 * check is skipped.
 */
export function scenarioNeeding(
  hook: "crash" | "damage" | "reopen" | "outside" | "cutPower",
  ...script: Script
): Check {
  return withOwnStores(async (context) => {
    if (hook === "outside") {
      if (context.subject?.outside === undefined) requireSecondHandle(context);
    } else if (context.subject?.[hook] === undefined) context.skip(`the subject has no ${hook}()`);
    else if (context.subject.reopen === undefined) context.skip("the subject has no reopen()");
    else if (hook === "cutPower" && context.subject.crash === undefined)
      context.skip("the subject has no crash()");
    await scenario(...script)(context);
  });
}

function requireSecondHandle({ capabilities, subject, skip }: CheckContext): void {
  if (capabilities.sharing !== "shared")
    skip("the subject has no outside(), and the store is not shared");
  if (subject?.reopen === undefined) skip("the subject has no reopen()");
}

/** Returns what a required step needed in order to run; undefined if every required step ran. */
async function runFocused(context: CheckContext, script: Script): Promise<string | undefined> {
  assertRunnerContext(context);
  const isReduced = isQuickMode(context.lives) && script.some(({ size }) => size > 1_000);
  const sized = isReduced ? resized(script, (size) => (size > 100 ? quickSize : size)) : script;
  const { unmetRequirement, notes } = await runScenario(context, 0, [...sized, verifyAll()]);
  if (isReduced) context.note?.(`quick mode reduced step sizes above 100 to ${quickSize}`);
  if (unmetRequirement === undefined) for (const note of notes) context.note?.(note);
  return unmetRequirement;
}

/** The scenarios of a stress requirement. */
interface StressScenarios {
  /** Each runs on its own store. */
  readonly scripts: readonly Script[];
  /** Random scenarios are drawn from these steps. */
  readonly stepPool: Script;
}

/**
 * A check that runs every script and then some random scenarios. By default, neither the clock nor
 * the seed affects which scripts run or their sizes. With a time budget, it continues with
 * variations until the budget is used up.
 */
export function stressScenarios({ scripts, stepPool }: StressScenarios): Check {
  const check: Check = async (context) => {
    assertRunnerContext(context);
    const { count, seconds, only, scenario: assigned } = context.lives;
    const perRound = scripts.length + count;
    const isQuick = isQuickMode(context.lives);
    const deadline = performance.now() + 1_000 * (seconds ?? 0);
    const notes = new Set<string>();
    const run = async (number: number): Promise<void> => {
      const random = new Random(context.seed + number);
      const script = scripts[number % perRound] ?? random.some([...stepPool, ...stepPool], 30);
      const varied = isQuick
        ? resized(script, (size) => Math.min(size, quickSize))
        : variation(script, Math.floor(number / perRound), random);
      const steps = [...varied, verifyAll(), reopenAndVerify()];
      const result = await runScenario({ ...context, isStress: true }, number, steps);
      for (const note of result.notes) notes.add(note);
    };
    let done = 0;
    if (only !== undefined) {
      await run(Number.parseInt(only, 10));
    } else if (assigned !== undefined) {
      await run(assigned);
    } else if (isQuick) {
      // Start with a random scenario, which has some of everything. Three seconds count as one
      // scenario on any machine.
      while (done < (seconds ?? 0) / 3) await run(perRound - 1 + done++);
      notes.add(
        `quick mode ran ${done} of ${perRound} scenarios, with step sizes of at most ${quickSize}`,
      );
    } else {
      while (done < perRound || performance.now() < deadline) await run(done++);
      if (done > perRound)
        notes.add(`ran ${done} scenarios in ${seconds} s (the default is ${perRound})`);
    }
    for (const note of notes) context.note?.(note);
  };
  return splittable(withOwnStores(check), ({ count }) => scripts.length + count);
}

/** A check whose new stores connect through a relay, if the subject has an `endpoint`. */
export function throughRelay(check: Check): Check {
  const relayed: Check = (context) => {
    const openAnother: CheckContext["openAnother"] = (onStep) =>
      context.openRelayed?.(onStep) ?? context.openAnother(onStep);
    return check({ ...context, openAnother });
  };
  return hasOwnStores(check) ? withOwnStores(relayed) : relayed;
}
