/** Records the first fatal write failure of a store, and fails every later write with it. */

import { BackendError, StoreFailedError } from "@engenho/sdk";
import { errnoOf } from "../errno.ts";
import { problemError } from "../fs-error.ts";
import type { TreeProblem } from "./tree-problem.ts";

/**
 * The failure latch of one open tree. A failed fsync trips it permanently, because the kernel may
 * have dropped any of the cached writes.
 */
export class FailureLatch {
  #failure: StoreFailedError | undefined;

  /** The failure that tripped the latch, if any. */
  get failure(): StoreFailedError | undefined {
    return this.#failure;
  }

  /**
   * Throws if the latch has tripped. The outcome is `none`, because the caller has not started yet.
   */
  assert(): void {
    if (this.#failure === undefined) return;
    const { message, cause } = this.#failure;
    throw new StoreFailedError(message, { cause, outcome: "none" });
  }

  /**
   * Trips the latch unless it has already tripped. Returns the error for the operation in flight.
   */
  fail(message: string, cause: unknown): StoreFailedError {
    return (this.#failure ??= new StoreFailedError(message, { cause }));
  }

  /** Trips the latch for a job's fatal problem. */
  failFor(problem: TreeProblem): StoreFailedError {
    const { action, errno, conflict } = problem;
    const message = conflict ?? `cannot ${action}${inParentheses(errno)}`;
    return this.fail(message, problemError(problem));
  }

  /** Trips the latch for a failed fsync on the calling thread. */
  failSync(path: string, error: unknown): StoreFailedError {
    return this.fail(`cannot fsync ${path}${inParentheses(errnoOf(error))}`, error);
  }

  /**
   * Awaits work. An unexpected error leaves the disk in an unknown state, so it trips the latch.
   */
  async guard<T>(work: Promise<T>): Promise<T> {
    try {
      return await work;
    } catch (error) {
      if (BackendError.is(error)) throw error; // the work never started
      throw this.fail(`writing has stopped: ${(error as Error).message}`, error);
    }
  }
}

function inParentheses(errno: string | undefined): string {
  return errno === undefined ? "" : ` (${errno})`;
}
