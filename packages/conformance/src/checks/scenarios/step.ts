/** The building block of a scenario. */

import type { Random } from "./random.ts";
import type { Scenario } from "./scenario.ts";

/** A step above this size is large: it is there to cross the limit of a page, batch or buffer. */
export const largeStepSize = 100;

/**
 * Does something to a store, records it in the trace, and fails if the store's results differ from
 * the model's.
 */
export interface Step {
  readonly run: (scenario: Scenario, random: Random, size: number) => Promise<void>;
  /**
   * The number of resources, writes or repetitions. A failing scenario is retried with smaller
   * sizes.
   */
  readonly size: number;
  /** Whether the requirement counts as tested even if the backend cannot run this step. */
  readonly isOptional?: true;
  /** Whether it only fills, watches or reads the store, as most scripts do. */
  readonly isSetUp?: true;
}

/** A sequence of steps. */
export type Script = readonly Step[];

/** A step without a size. */
export function step(run: (scenario: Scenario, random: Random) => Promise<void>): Step {
  return { run, size: 1 };
}

/**
 * A step with a size. `run` must use its own `size` argument, because shrinking and quick mode
 * change it.
 */
export function sizedStep(size: number, run: Step["run"]): Step {
  return { run, size };
}

/** A step that prepares or reads the store for the steps that a requirement is about. */
export function setUpStep(run: (scenario: Scenario, random: Random) => Promise<void>): Step {
  return { ...step(run), isSetUp: true };
}

/** Marks a step that adds coverage but is not what the requirement is about. */
export function optional(given: Step): Step {
  return { ...given, isOptional: true };
}

/** The same steps several times. Each repetition makes its own random choices. */
export function repeat(count: number, ...script: Script): Script {
  return Array.from({ length: count }, () => script).flat();
}

/** Runs one step inside another. */
export function runStep({ run, size }: Step, scenario: Scenario, random: Random): Promise<void> {
  return run(scenario, random, size);
}
