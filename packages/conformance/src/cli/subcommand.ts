/** The interface of subcommands. */

import type { Terminal } from "./terminal.ts";

/**
 * 0: conformant, or the subcommand succeeded. 1: not conformant. 2: cannot run, or inconclusive.
 */
export type ExitStatus = 0 | 1 | 2;

/** Lets a subcommand remove its stores after Ctrl-C. */
interface Interruption {
  /** While this is set, a signal aborts `stopping` instead of ending the process. */
  hasStores: boolean;
  readonly stopping: AbortSignal;
}

/** A subcommand of `conformance`. */
export interface Subcommand {
  /** For example `explain`. */
  readonly name: string;
  /** What follows the name, for the help text. */
  readonly parameters: string;
  /** One line for the help text. */
  readonly summary: string;
  /**
   * Runs with the arguments after its name. `main` prints a UsageError or CannotRunError as one
   * line.
   */
  run(args: readonly string[], terminal: Terminal, interruption: Interruption): Promise<ExitStatus>;
}
