/** Converts system errors to `BackendError`. */

import { BackendError, type DamagedEntry } from "@engenho/sdk";
import { fileError as fsError } from "@engenho/sdk/internal";
import type { TreeProblem } from "./commit/tree-problem.ts";
import { errnoOf } from "./errno.ts";

export { fsError };

export type ReadFailure = Pick<DamagedEntry, "reason" | "denied">;

/** Tells a file that may be intact from one that is damaged. */
export function readFailure({ code, reason }: BackendError): ReadFailure {
  return code === "permission_denied" ? { reason, denied: true } : { reason };
}

/**
 * Whether the process ran out of file descriptors or memory, which says nothing about the file
 * itself.
 */
export function isResourceExhaustion(error: unknown): boolean {
  return ["EMFILE", "ENFILE", "ENOMEM"].includes(errnoOf(error) ?? "");
}

/** Awaits an operation, and returns undefined if it fails with ENOENT. */
export async function unlessMissing<T>(operation: Promise<T>): Promise<T | undefined> {
  try {
    return await operation;
  } catch (error) {
    if (errnoOf(error) === "ENOENT") return undefined;
    throw error;
  }
}

/** Converts a problem from a job to a `BackendError`. */
export function problemError({
  action,
  errno,
  message,
  outcome,
  conflict,
  refusal,
}: TreeProblem): BackendError {
  if (refusal !== undefined) return refusal;
  if (conflict !== undefined) return new BackendError("conflict", conflict, { outcome });
  const cause = Object.assign(new Error(message), errno === undefined ? {} : { code: errno });
  if (errno === "ENOENT") {
    const reason = `cannot ${action}: another process removed a parent directory; try again (ENOENT)`;
    return new BackendError("conflict", reason, { outcome, retryable: true, cause });
  }
  return fsError(cause, action, { outcome });
}
