/**
 * Reads resource versions. The backend orders changes by them, but an aggregated server may use any
 * text.
 */

import { BackendError } from "@engenho/sdk";

/** Undefined unless the version is a decimal number. Calico, for example, uses `123/456`. */
export function parseVersion(text: string | undefined): bigint | undefined {
  return text !== undefined && /^\d+$/.test(text) ? BigInt(text) : undefined;
}

export function unorderedKindError(kind: string, outcome: "none" | "unknown"): BackendError {
  const reason = `the server of ${kind} uses resource versions that are not numbers, so a store cannot hold this kind; use kubectl for it`;
  return new BackendError("unsupported", reason, { outcome });
}
