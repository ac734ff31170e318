/** Which requirement makes a call reject with a code. */

import type { ErrorCode, WriteOptions } from "@engenho/sdk";
import { callBehind } from "../stores/history/call-history.ts";

const byCode: Readonly<Partial<Record<ErrorCode, string>>> = {
  not_found: "CORE-060",
  closed: "CORE-004",
  aborted: "CORE-055",
  invalid_manifest: "CORE-049",
  invalid_reference: "CORE-035",
  too_large: "CORE-013",
};

/** Returns undefined if no single requirement does, or the promise is not that of a call. */
export function requirementToReject(
  promise: Promise<unknown>,
  code: ErrorCode,
): string | undefined {
  const call = callBehind(promise);
  if (call === undefined || call.name === "restore") return undefined;
  // A `get` that finds too much says more about the write before it.
  if (code === "not_found" && call.name === "get" && !call.isRejected) return "CORE-080";
  if (code !== "conflict") return byCode[code];
  if (call.name === "delete") return "CORE-082";
  const options = call.args[2] as WriteOptions | undefined;
  return options?.ifRevision === "absent" ? "CORE-045" : "CORE-044";
}
