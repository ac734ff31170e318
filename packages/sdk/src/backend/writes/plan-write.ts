/** Plans a write from the resource's current state. */

import { BackendError, type Revision } from "../../contract/index.ts";
import type { Expected, Written } from "../driver.ts";
import { ForeignObjectError } from "../driver-errors.ts";
import type { Entry } from "../cache/entry.ts";

/** Either a result that needs no write, or a call to the driver. */
export type Decision<T> = Answer<T> | DriverCall<T>;

/** The result of a write that would change nothing. */
interface Answer<T> {
  /** Builds the result from the warnings of `Driver.confirm`. */
  readonly answer: (warnings: readonly string[]) => T;
  /** The stored entry, which must be confirmed as durable first. */
  readonly confirms: Entry;
}

/** A write to send to the driver. */
export interface DriverCall<T> {
  readonly expected: Expected;
  /** Lets the driver reject the write before it is sent. */
  readonly check?: (() => Promise<void>) | undefined;
  /** Calls the driver. */
  readonly send: () => Promise<Written | void>;
  /**
   * Called if the system has started the write and will finish it later. Only deletes can do that.
   */
  readonly onPending?: () => void;
  /** Resolves when readers can see the completed write. */
  readonly complete: (written: Written | void) => Promise<T>;
}

/** Plans a write. With `isLastTry`, the driver must check only the caller's own precondition. */
export type Planner<T> = (
  present: Entry | undefined,
  about: { readonly isDamaged: boolean; readonly isLastTry: boolean },
) => Decision<T>;

/** Runs a planner, and returns an error that it throws as a `refusal`. */
export function decisionOf<T>(
  plan: () => Decision<T>,
): Decision<T> | { readonly refusal: unknown } {
  try {
    return plan();
  } catch (refusal) {
    return { refusal };
  }
}

/** Whether the driver rejected the write because another client changed the resource first. */
export function isLostRace(error: unknown): boolean {
  if (error instanceof ForeignObjectError) return false;
  return BackendError.is(error, "conflict") && error.outcome === "none";
}

/**
 * The error for a write that lost every race. It is retryable, because the caller's precondition
 * may still hold.
 */
export function contended(error: unknown): BackendError {
  const { reason } = BackendError.from(error);
  const why = `${reason} (other clients keep modifying the resource; retry)`;
  return new BackendError("conflict", why, { outcome: "none", retryable: true, cause: error });
}

/** @throws BackendError `conflict` */
export function checkPrecondition(
  present: Entry | undefined,
  isDamaged: boolean,
  ifRevision: Revision | "absent" | undefined,
): void {
  if (ifRevision === undefined) return;
  if (ifRevision === "absent") {
    if (present === undefined && !isDamaged) return;
    throw new BackendError("conflict", "the resource already exists");
  }
  if (present?.revision === ifRevision) return;
  if (present !== undefined)
    throw new BackendError(
      "conflict",
      "revision mismatch: the resource was modified; read it again and retry",
    );
  throw new BackendError(
    "conflict",
    isDamaged ? "the resource cannot be read" : "the resource does not exist",
  );
}
