/** A family of fuzz inputs: how to generate them and how to check one. */

import type { Random } from "./random.ts";

/** The result of checking one input. */
export interface Verdict {
  /** `accepted`, or the code of the error that refused it. */
  readonly result: string;
  /** For CBOR: whether an independent reader finds the input well-formed. */
  readonly isWellFormed?: boolean;
  /** A description of the reader's bug, if the input exposed one. */
  readonly flaw?: string | undefined;
}

/** Inputs of one kind. An exception from `examine` also counts as a bug. */
export interface Family<Input = unknown> {
  readonly name: string;
  /** This family's share of a run, per thousand inputs. */
  readonly weight: number;
  make(random: Random): Input;
  /** Runs every relevant reader on the input. */
  examine(input: Input): Verdict | Promise<Verdict>;
  /** Smaller variants of the input, smallest first. */
  smaller(input: Input): Iterable<Input>;
  /** Formats the input for a failure report. */
  show(input: Input): string;
}
