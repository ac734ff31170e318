/** Converts errors from calls that only read. */

import { BackendError } from "../contract/index.ts";

/** Wraps an error with outcome `none`, because a failed read changes nothing. */
export function withoutEffect(error: unknown): BackendError {
  const { code, reason, retryable } = BackendError.from(error);
  return new BackendError(code, reason, { outcome: "none", retryable, cause: error });
}
