/** Reads the errors of client libraries, which wrap the system's error in a few of their own. */

import { BackendError, type Outcome } from "../../contract/index.ts";

/** With these errors there is no server that could be throttling. */
const unreachableCodes: ReadonlySet<string> = new Set(["ECONNREFUSED", "ENOTFOUND"]);

/** Deleting resources cannot help, and removing objects would corrupt the store. */
const adviceIfFull =
  "a delete needs room too, so raise the server's limit, or restore a snapshot on a larger server";

export function isRefusal(error: unknown): boolean {
  return BackendError.is(error) && !error.retryable && error.outcome === "none";
}

/** An error of a client library most likely comes from the network. */
export function failureOf(cause: unknown, call: string, outcome: Outcome): BackendError {
  if (BackendError.is(cause)) {
    const { code, retryable } = cause;
    const reason = code === "no_space" ? `${cause.reason}; ${adviceIfFull}` : cause.reason;
    if (reason === cause.reason && outcome === cause.outcome) return cause;
    return new BackendError(code, reason, { retryable, outcome, cause });
  }
  const advice = isUnreachable(cause) ? ": check the address, and that the server is running" : "";
  const reason = `${describeFailure(cause)}, in the object store's ${call}${advice}`;
  return new BackendError("unavailable", reason, { outcome, cause });
}

export function isUnreachable(error: unknown): boolean {
  return codesOf(error).some((code) => unreachableCodes.has(code));
}

/** Adds the innermost code to the message, which for `fetch` is always "fetch failed". */
export function describeFailure(error: unknown): string {
  const reason = BackendError.from(error).reason || "no answer";
  const code = codesOf(error).at(-1);
  return code === undefined || reason.includes(code) ? reason : `${reason} (${code})`;
}

/** Returns the codes in a chain of causes, outermost first, except those of the SDK. */
function codesOf(error: unknown, depth = 6): readonly string[] {
  if (depth === 0 || !(error instanceof Error)) return [];
  const { code } = error as NodeJS.ErrnoException;
  const inner = codesOf(error.cause, depth - 1);
  return typeof code === "string" && !BackendError.is(error) ? [code, ...inner] : inner;
}
