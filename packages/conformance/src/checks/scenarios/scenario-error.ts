/** The error of a failed scenario. */

import { AssertionError } from "node:assert";

/** A failure together with the trace of steps that led to it. */
export class ScenarioError extends AssertionError {
  /** One line per step. The last step is the one that failed. */
  readonly steps: readonly string[];
  /** The argument of `--scenario` that repeats exactly these steps. */
  readonly scenario: string;
  /** Whether it failed without any of the steps that its requirement is about. */
  readonly inSetUp: boolean = false;
  /** The errors of shorter forms of the scenario that failed with another cause. */
  readonly otherErrors: readonly unknown[] = [];

  constructor(message: string, steps: readonly string[], scenario: string) {
    super({ message });
    this.steps = steps;
    this.scenario = scenario;
  }
}
