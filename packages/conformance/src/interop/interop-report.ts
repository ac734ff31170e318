/** The schema of `interop.json`. Version 1 may gain fields but never loses any. */

import type { Environment } from "../verdict/report.ts";

/**
 * `identical`: references, bodies and snapshot bytes are unchanged. `equal`: references and fields
 * are unchanged, and a backend does not promise exact bytes. `differs`: something changed.
 * `impossible`: a backend's capabilities rule the test out. `not judged`: a timeout expired on an
 * overloaded machine.
 */
export type CellResult = "identical" | "equal" | "differs" | "impossible" | "not judged";

/**
 * What is compared: the references, their content, the snapshot's bytes, and all three after the
 * trip back.
 */
export type Aspect = "references" | "content" | "snapshot" | "back";

/**
 * One cell: a snapshot of `from` is restored into `to`, and a snapshot of `to` back into `from`.
 */
export interface InteropCell {
  /** The name of the subject that made the snapshot, or `rust`. */
  readonly from: string;
  /** The name of the subject that restored it. */
  readonly to: string;
  /** The result. */
  readonly result: CellResult;
  /** The number of resources in the snapshot. */
  readonly resources: number;
  /** The result of each aspect that was compared. */
  readonly aspects: Readonly<Partial<Record<Aspect, "same" | "different">>>;
  /** What differs, or why it is impossible, one line each. */
  readonly problems: readonly string[];
  /** Resources left out because one of the backends does not support them. */
  readonly leftOut: readonly LeftOut[];
}

/** Resources that were left out for one reason. */
export interface LeftOut {
  /** The backend and the reason, such as "redis does not store the kind Job". */
  readonly why: string;
  /** How many resources. */
  readonly count: number;
}

/** One run of `conformance interop`. */
export interface InteropReport {
  /** The schema version. */
  readonly schema: "engenho.interop/v1";
  /** The suite that produced the report. */
  readonly kit: {
    /** The version of `@engenho/conformance`. */
    readonly version: string;
  };
  /** When the run began: ISO 8601, UTC. */
  readonly date: string;
  /** The platform of the run. */
  readonly environment: Environment;
  /** The subjects, in the order in which they were given. */
  readonly subjects: readonly string[];
  /** The cells, row by row. The last row uses a snapshot written by the Rust implementation. */
  readonly cells: readonly InteropCell[];
  /** What went wrong outside any cell, one line each. */
  readonly errors: readonly string[];
}

/** Whether no cell differs and no error occurred. */
export function isInteroperable({ cells, errors }: InteropReport): boolean {
  return errors.length === 0 && cells.every(({ result }) => result !== "differs");
}
