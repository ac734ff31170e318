/** Runs one scenario, and shrinks it to its shortest failing form if it fails. */

import { currentScope } from "../../stores/leaks/requirement-scope.ts";
import { isSkip } from "../../stores/skip-signal.ts";
import { nextTurn } from "../../stores/timing/next-turn.ts";
import { LimitError } from "../../stores/timing/result-timeout.ts";
import { errorLine } from "../../subject/error-line.ts";
import { hasSameCause } from "../failure-cause.ts";
import { failureContext } from "./failure-context.ts";
import { abandonStore, discardStore } from "./lifecycle.ts";
import { needs } from "./needs.ts";
import { Random } from "./random.ts";
import { ScenarioError } from "./scenario-error.ts";
import { Scenario, type ScenarioContext } from "./scenario.ts";
import type { Script, Step } from "./step.ts";
import { useHandle } from "./verify.ts";

/** The progress that a step may make for each unit of its size. */
const progressPerSize = 100;

/** The time for shrinking a failed scenario. A stress scenario has more steps to remove. */
const stressShrinkMs = 6_000;
const focusedShrinkMs = 500;
const freeStressAttempts = 12;

/** A step, with the seed and index that let `--scenario` repeat it alone. */
interface SeededStep extends Step {
  readonly seed: number;
  readonly index: number;
}

/** A scenario that failed in the last of its steps. */
interface Failure {
  readonly error: unknown;
  readonly steps: readonly SeededStep[];
  readonly trace: readonly string[];
  /** The errors of shorter forms that failed with another cause. */
  readonly otherErrors?: readonly unknown[];
}

/** What a scenario that passed was unable to test. */
export interface Coverage {
  /**
   * What a step that is not optional needed in order to run; undefined if each of them ran at least
   * once.
   */
  readonly unmetRequirement: string | undefined;
  /** Remarks for the report. */
  readonly notes: readonly string[];
}

/**
 * After a step larger than this, other requirements get a turn. An in-memory store would otherwise
 * starve them.
 */
const largeStep = 24;

const longWaitMs = 15_000;

/** Limits shrinking instead of the clock if its results decide what known failures cover. */
const countedAttempts = 40;

/**
 * Runs a script on a new store. If it fails, throws a `ScenarioError` with the shortest failing
 * form that was found.
 */
export async function runScenario(
  context: ScenarioContext,
  number: number,
  script: Script,
): Promise<Coverage> {
  const seed = context.seed + number;
  const random = new Random(seed);
  const all = script.map((each, index) => ({ ...each, seed: random.below(2 ** 31), index }));
  const { replay: only } = context;
  const result = await runSteps(context, seed, only === undefined ? all : selectSteps(all, only));
  if (!("error" in result)) return result;
  const errorOf = ({ error, steps, trace, otherErrors = [] }: Failure): ScenarioError => {
    const selection = steps.map(({ index, size }) => `${index}x${size}`).join(",");
    return Object.assign(new ScenarioError(errorLine(error), trace, `${number}:${selection}`), {
      cause: error,
      otherErrors,
      inSetUp: steps.every(({ isSetUp }) => isSetUp) && !script.every(({ isSetUp }) => isSetUp),
    });
  };
  if (only !== undefined) throw errorOf(result);
  const keep = (failure: Failure): void => currentScope()?.keepFailure?.(errorOf(failure));
  throw errorOf(await shrink(context, seed, result, keep));
}

/** The steps and sizes that a `--scenario` argument such as `12:0x1,7x30` names. */
function selectSteps(all: readonly SeededStep[], only: string): readonly SeededStep[] {
  return [...only.matchAll(/(\d+)x(\d+)/g)].flatMap(([, index, size]) => {
    const selected = all[Number(index)];
    return selected === undefined ? [] : [{ ...selected, size: Number(size) }];
  });
}

async function runSteps(
  context: ScenarioContext,
  seed: number,
  steps: readonly SeededStep[],
): Promise<Failure | Coverage> {
  const scope = currentScope();
  const history = scope?.history;
  const startedAt = history?.position.time ?? 0;
  if (history !== undefined) history.step = 0;
  const scenario = await Scenario.begin(context, new Random(seed));
  const { trace, unmetNeeds } = scenario;
  // Keyed by `run`, so that the repetitions of a step count as one step.
  const skipped = new Map<Step["run"], string>();
  const ran = new Set<Step["run"]>();
  let started = 0;
  try {
    for (const { run, size, isOptional, seed: stepSeed } of steps) {
      started++;
      // The runner's limit on progress, which detects endless stores, applies per step and grows
      // with its size.
      if (scope !== undefined) scope.excused = scope.progress + progressPerSize * size;
      await useHandle(scenario, new Random(stepSeed).pick(scenario.handles));
      const linesBefore = trace.length;
      const needsBefore = unmetNeeds.length;
      await run(scenario, new Random(stepSeed), size);
      await scenario.closeRetiredWriters();
      // A step that added to the trace did run, even if it left out a part.
      const need = trace.length === linesBefore ? unmetNeeds[needsBefore] : undefined;
      if (need === undefined) ran.add(run);
      else if (isOptional !== true) skipped.set(run, need);
      if (size > largeStep) await nextTurn();
    }
    await discardStore(scenario);
  } catch (error) {
    if (isSkip(error)) throw error;
    // Shrinking goes on to use other stores.
    history?.markFailure(error);
    history?.abandonStoresSince(startedAt);
    const lines = [...trace, ...failureContext(scenario, errorLine(error))];
    await abandonStore(scenario);
    return { error, steps: steps.slice(0, started), trace: lines };
  }
  const unmetRequirement = [...skipped].find(([run]) => !ran.has(run))?.[1];
  // An open second handle is an accident of the step order, not a limit of the backend.
  const limits = new Set(unmetNeeds.filter((need) => need !== needs.singleHandle));
  const notes = [
    ...[...limits].map((need) => `left out the steps that need ${need}`),
    ...scenario.notes,
  ];
  return { unmetRequirement, notes };
}

/**
 * Drops steps while the scenario still fails, then finds each step's smallest failing size, which
 * is often a backend limit.
 *
 * @param keep Receives each form that fails with the first cause.
 */
async function shrink(
  context: ScenarioContext,
  seed: number,
  first: Failure,
  keep: (failure: Failure) => void,
): Promise<Failure> {
  // Another attempt would double a wait that is long already.
  if (first.error instanceof LimitError && first.error.limitMs > longWaitMs) return first;
  const { hasKnownFailures } = context;
  const deadline = hasKnownFailures
    ? 0
    : performance.now() + (context.isStress ? stressShrinkMs : focusedShrinkMs);
  // A stress scenario gets some attempts regardless of the deadline, unless each would have to wait
  // for a timeout.
  let freeAttempts =
    context.isStress && !(first.error instanceof LimitError) ? freeStressAttempts : 0;
  if (hasKnownFailures) freeAttempts = countedAttempts;
  const otherErrors: unknown[] = [];
  let smallest = first;
  let reported = { ...first, otherErrors };
  keep(reported);
  const fails = async (steps: readonly SeededStep[]): Promise<boolean> => {
    if (freeAttempts-- <= 0 && performance.now() >= deadline) return false;
    const result = await runSteps(context, seed, steps).catch((error: unknown) => {
      // An inconclusive attempt must not replace the failure that was already found.
      if (!isSkip(error)) throw error;
    });
    if (result === undefined || !("error" in result)) return false;
    // The report keeps the first cause. Another one may show that it is a symptom of a known bug.
    if (hasSameCause(result.error, first.error)) {
      reported = { ...result, otherErrors };
      keep(reported);
    } else if (hasKnownFailures) {
      otherErrors.push(result.error);
    } else {
      return false;
    }
    if (result.error instanceof LimitError) freeAttempts = 0;
    smallest = result;
    return true;
  };
  for (let count = smallest.steps.length - 1; count >= 1; count >>= 1)
    for (let from = smallest.steps.length - 1 - count; from >= 0; from -= count)
      await fails(smallest.steps.toSpliced(from, count));
  for (let i = 0; i < smallest.steps.length; i++) {
    let passing = 0;
    for (
      let current = smallest.steps[i];
      current !== undefined && current.size > passing + 1;
      current = smallest.steps[i]
    ) {
      const size = (passing + current.size) >> 1;
      if (!(await fails(smallest.steps.with(i, { ...current, size })))) passing = size;
    }
  }
  return reported;
}
