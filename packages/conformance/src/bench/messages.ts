/** What the command and a process that measures say to each other. */

import type { RunState } from "../subject/plugin-subject.ts";
import type { Figures } from "./measures.ts";

/** Two scratch stores that do not exist yet, by their directories. */
export interface StorePair {
  readonly resources: number;
  readonly original: string;
  /** The target of the restore. */
  readonly copy: string;
}

export type BenchRequest =
  | { readonly type: "measure"; readonly warmUp: StorePair; readonly measured: StorePair }
  | { readonly type: "stop" };

export interface Progress {
  readonly step: string;
  /** The resources that the step has finished, if it counts them. */
  readonly done?: number;
}

export interface Failure {
  readonly message: string;
  /** For the plugin's `obstacle` hook. */
  readonly errors: RunState["errors"];
}

/** The process has closed its stores when it sends `figures` or `failure`. */
export type BenchReply =
  | { readonly type: "progress"; readonly progress: Progress }
  | { readonly type: "figures"; readonly figures: Figures }
  | { readonly type: "failure"; readonly failure: Failure };
