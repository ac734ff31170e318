/** Checks the error with which an input was rejected. */

import { BackendError } from "../../src/contract/index.ts";
import { formatReference } from "../../src/reference/index.ts";

/** A secret placed in the values of every sample. No message may contain it. */
export const secret = "hunter2";

/**
 * The maximum message length. A rejected snapshot lists ten entries, each with a reference and a
 * reason.
 */
const maxMessageLength = 8_000;

const notOneLine = /[\p{Cc}\u2028\u2029]/u;

/** Checks that an error is a BackendError with one of these codes. Returns the problem, if any. */
export function flawOfError(error: unknown, codes: ReadonlySet<string>): string | undefined {
  if (!BackendError.is(error)) return `untyped error: ${traceOf(error)}`;
  if (!codes.has(error.code)) return `code ${error.code}: ${error.message}`;
  if (error.outcome !== "none") return `outcome ${error.outcome}: ${error.message}`;
  const subject = error.ref === undefined ? "" : formatReference(error.ref);
  return flawOfMessage(error.message.replace(subject, ""));
}

/** Checks the rules that apply to every error message. */
export function flawOfMessage(message: string): string | undefined {
  if (notOneLine.test(message)) return `message is not one line: ${JSON.stringify(message)}`;
  if (!message.isWellFormed()) return `message is not well-formed: ${JSON.stringify(message)}`;
  if (message.length > maxMessageLength) return `message has ${message.length} characters`;
  return message.replaceAll(names, "").includes(secret)
    ? `message repeats a value: ${message}`
    : undefined;
}

/**
 * Messages may quote keys and reference fields, and a mutation can move the secret into one of
 * those.
 */
const names = /duplicate \w+ ".*"|the key ".*" stands twice|"[^"]*" is a path traversal/g;

/** An error with its stack, or whatever else was thrown. */
export function traceOf(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : `threw ${String(error)}`;
}
