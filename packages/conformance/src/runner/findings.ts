/** What holding a store to one requirement has shown: nothing at all is a pass. */

import { AssertionError } from "node:assert";
import { BackendError } from "@engenho/sdk";
import { errorDetails, errorLine } from "./error-line.ts";
import type { MeasureSlowness } from "./machine.ts";
import { StoryError } from "./story-error.ts";
import { NotJudgedSignal, skipIn } from "./skip-signal.ts";

/**
 * How a requirement can fail: an `assertion` of its check; a `rejection` of a verb that the check counts on; any
 * other `error` that was thrown; a `timeout`; a failing `close`; a `leak`; a `stray` error that nobody caught.
 */
export type FailureKind =
  | "assertion"
  | "rejection"
  | "error"
  | "timeout"
  | "close"
  | "leak"
  | "stray";

/** Collects it. */
export class Findings {
  /** What went wrong, a line each. */
  readonly problems: string[] = [];
  /** Of which kind each of them is. */
  readonly kinds: FailureKind[] = [];
  /** Stacks and causes. */
  readonly details: string[] = [];
  /** What led to it, where the check tells that. */
  story: Pick<StoryError, "story" | "life"> | undefined;
  /** Why the check could not be made. */
  skipped: string | undefined;
  /** The limit that was hit on a slow machine, and how slow it was. */
  notJudged: string | undefined;

  note(kind: FailureKind, problems: readonly string[]): void {
    this.problems.push(...problems);
    for (const _ of problems) this.kinds.push(kind);
  }

  /** Notes what did not end in time. On a slow machine that is no problem of the backend's, unless it has another one. */
  noteLate(kind: FailureKind, late: readonly string[], measureSlowness: MeasureSlowness): void {
    const isOpen = late.length > 0 && this.problems.length === 0;
    const slowness = isOpen ? measureSlowness() : undefined;
    if (slowness === undefined) this.note(kind, late);
    else this.notJudged ??= `${late[0]}; ${slowness}`;
  }

  /** Notes what a check has thrown. */
  noteError(error: unknown): void {
    const skip = skipIn(error);
    if (skip instanceof NotJudgedSignal) this.notJudged = skip.message;
    else if (skip !== undefined) this.skipped ??= errorLine(error);
    else {
      this.note(kindOf(error), [errorLine(error)]);
      this.details.push(errorDetails(error));
      if (error instanceof StoryError) this.story = { story: error.story, life: error.life };
    }
  }
}

/** By the error itself, or by what property tests wrapped. */
function kindOf(error: unknown): FailureKind {
  let current = error;
  for (let depth = 0; depth < 8 && current instanceof Error; depth++) {
    if (current instanceof AssertionError) return "assertion";
    if (BackendError.is(current)) return "rejection";
    current = current.cause;
  }
  return "error";
}
