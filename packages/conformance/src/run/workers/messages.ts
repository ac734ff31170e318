/** The messages between the command and its worker processes. */

import type { CheckSettings } from "../../stores/check-settings.ts";
import type { SubjectSource } from "../../subject/subject-source.ts";
import type { Attempt } from "../../verdict/attempt.ts";
import type { PreparedSubject } from "../prepare/prepare-subject.ts";
import type { Task } from "../schedule.ts";

/** Sent through a pipe and not as arguments, because an address may contain a password. */
export type ToWorker =
  | {
      readonly type: "start";
      readonly sources: readonly SubjectSource[];
      readonly settings: Omit<CheckSettings, "measureSlowness">;
    }
  | {
      readonly type: "run";
      readonly task: number;
      /** An index into `sources`. */
      readonly subject: number;
      readonly declared: Pick<PreparedSubject, "backend" | "capabilities">;
      readonly requirement: string;
      readonly options: Omit<Task, "requirement">;
    }
  | { readonly type: "cancel"; readonly task: number };

export type FromWorker =
  | { readonly type: "attempt"; readonly task: number; readonly attempt: Attempt }
  | { readonly type: "calls"; readonly count: number }
  | { readonly type: "stray-error"; readonly line: string }
  | { readonly type: "cannot-run"; readonly reason: string };
