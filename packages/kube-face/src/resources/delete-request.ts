/** A request to delete one object, and the check of its preconditions. */

import type { Revision } from "@engenho/sdk";
import { conflict } from "../http/api-error.ts";
import type { Kind } from "../kinds/kind.ts";
import { type JsonObject, plainText } from "../values/json.ts";
import { objectAt } from "../values/read.ts";

export interface DeleteOptions {
  /** The `uid` and `resourceVersion` that the object must have. */
  readonly preconditions?: JsonObject;
  /** The revision that the server itself has judged. At any other, the object is left as it is. */
  readonly onlyAt?: Revision;
  readonly gracePeriodSeconds?: number | undefined;
  readonly propagationPolicy?: string | undefined;
}

export interface DeleteResult {
  readonly isGone: boolean;
  /** The object's last state; undefined if it did not exist. */
  readonly object: JsonObject | undefined;
}

/** Longer grace periods are cut to this, which keeps the deadline a valid date. */
export const maxGraceSeconds: number = 10 * 365 * 86_400;

/** As in Kubernetes, a negative period means one second. */
export function requestedGracePeriod({
  gracePeriodSeconds: seconds,
}: DeleteOptions): number | undefined {
  if (seconds === undefined) return undefined;
  return seconds < 0 ? 1 : Math.min(seconds, maxGraceSeconds);
}

/** @throws ApiError If the object is not the one that the client meant. */
export function checkPreconditions(
  kind: Kind,
  shown: JsonObject,
  { preconditions = {} }: DeleteOptions,
): void {
  const metadata = objectAt(shown, "metadata");
  for (const field of ["uid", "resourceVersion"]) {
    const expected = preconditions[field] ?? metadata[field];
    if (expected !== metadata[field]) throw conflict(kind, plainText(metadata["name"]));
  }
}
