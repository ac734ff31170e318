/** The schema of reports/bench.json. */

import type { Machine, Spread } from "@engenho/sdk/internal";
import type { Bar, BenchCase, Size } from "./bench-case.ts";

export interface BenchReport {
  readonly schema: "engenho.bench/v1";
  readonly date: string;
  readonly size: Size;
  /** The command that repeats the run. */
  readonly command: string;
  readonly machine: Machine;
  readonly suites: readonly SuiteResult[];
}

export interface SuiteResult {
  readonly name: string;
  readonly cases: readonly CaseResult[];
}

export interface CaseResult extends Pick<BenchCase, "name" | "measures"> {
  /** `applies/s`, `s`, `bytes`. */
  readonly unit: string;
  /** The number of operations in one run. */
  readonly operations: number;
  readonly rounds: number;
  /** The subject first, then its floor if it has one, then its peers. */
  readonly rows: readonly Row[];
  readonly bar: Bar | null;
  /** Whether the target was met, or null if there is none. */
  readonly isMet: boolean | null;
}

export interface Row {
  readonly role: "subject" | "floor" | "peer";
  readonly name: string;
  readonly note: string | null;
  readonly figure: Spread;
  /** The subject's figure divided by this row's, round by round; null on the subject's own row. */
  readonly ratio: Spread | null;
  /** For a memory case: the part of the figure that is V8's heap and array buffers. */
  readonly heap: Spread | null;
}

/** Whether a figure meets a target. */
export function isMet(bar: Bar, figure: number): boolean {
  return "atLeast" in bar ? figure >= bar.atLeast : figure <= bar.atMost;
}
