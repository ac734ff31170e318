/**
 * The types of a benchmark suite. Each case compares a subject with a floor (its baseline) and with
 * peers.
 */

/** `full` for published figures, `small` for a quick estimate, `tiny` for a smoke test. */
export type Size = "full" | "small" | "tiny";

/** One comparison. */
export interface BenchCase {
  readonly name: string;
  /**
   * What one run measures: operations per second, elapsed seconds, or the bytes retained in a
   * separate process.
   */
  readonly measures: "rate" | "seconds" | "memory";
  /** The unit of a rate or of a `figure`, such as `applies/s`. */
  readonly unit?: string;
  /** The number of operations in one run. */
  readonly operations: Readonly<Record<Size, number>>;
  /** The number of rounds, for cases where `defaultRounds` would take too long. */
  readonly rounds?: Readonly<Record<Size, number>>;
  /** Skips the warm-up rounds, for runs that are long enough to warm themselves up. */
  readonly isWarm?: boolean;
  readonly subject: Contestant;
  /**
   * The baseline: the minimum work that the subject must do, or its reference. The target is
   * relative to it.
   */
  readonly floor?: Contestant;
  /** Other implementations of similar work. Each has a note on how it differs. */
  readonly peers?: readonly Contestant[];
  readonly bar?: Bar;
}

/** A target for the ratio subject/floor, or for the subject's own figure if there is no floor. */
export type Bar = { readonly atLeast: number } | { readonly atMost: number };

/** One row of a case. */
export interface Contestant {
  readonly name: string;
  /** Completes a sentence that starts with the name and says what it does. No final full stop. */
  readonly note?: string;
  /** Does the setup, which is not measured. */
  open(operations: number, size: Size): Trial | Promise<Trial>;
}

/** A contestant that has been set up. */
export interface Trial {
  /** Prepares a run and is not measured. All contestants of a round get the same round number. */
  before?(round: number): unknown;
  /** Performs the case's operations. Only this is measured. */
  run(): unknown;
  /** Waits for background work that would disturb the next contestant. It is not measured. */
  after?(): unknown;
  /** The result of the last run in the case's unit, if that is not its elapsed time. */
  figure?(): number;
  /** For a memory case: a fixed size to report instead of measuring. */
  readonly bytes?: number;
  close?(): unknown;
}

/** A file in `suites/`. The file name is the suite's name, and it exports `cases`. */
export interface Suite {
  readonly name: string;
  readonly cases: readonly BenchCase[];
}
