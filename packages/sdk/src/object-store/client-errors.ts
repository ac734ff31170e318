/** Reads the errors of client libraries, which wrap the system's error in a few of their own. */

import { BackendError } from "../contract/index.ts";

/** With these errors there is no server that could be throttling. */
const unreachableCodes: ReadonlySet<string> = new Set(["ECONNREFUSED", "ENOTFOUND"]);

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
