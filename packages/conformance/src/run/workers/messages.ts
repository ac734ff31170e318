/** The messages between the command and its worker processes. */

import type { CheckSettings } from "../../stores/check-settings.ts";
import type { RequirementOutcome } from "../outcome.ts";
import type { PreparedSubject } from "../prepare/prepare-subject.ts";
import type { SubjectSource } from "../../subject/subject-source.ts";

/** Sent over IPC and not as arguments, because an address may contain a password. */
export type ToWorker =
  | {
      readonly type: "start";
      readonly sources: readonly SubjectSource[];
      readonly settings: Omit<CheckSettings, "measureSlowness">;
      /** The name prefix of this worker's temporary directories. */
      readonly directoryPrefix: string;
    }
  | {
      readonly type: "run";
      readonly task: number;
      /** An index into `sources`. */
      readonly subject: number;
      readonly declared: Pick<PreparedSubject, "backend" | "capabilities">;
      readonly requirement: string;
      readonly scenario: number | undefined;
    }
  | { readonly type: "cancel"; readonly task: number };

export type FromWorker =
  | { readonly type: "outcome"; readonly task: number; readonly outcome: RequirementOutcome }
  | { readonly type: "calls"; readonly count: number }
  | { readonly type: "stray-error"; readonly line: string }
  | { readonly type: "cannot-run"; readonly reason: string };
