/** Finds the entries of a restore that are stored, but that the system is about to delete. */

import { BackendError } from "../../contract/index.ts";
import { mapLimited } from "../async/map-limited.ts";
import type { Entry } from "../cache/entry.ts";
import type { Driver } from "../driver.ts";
import { Failures } from "./failures.ts";

/** The maximum number of concurrent calls of `Driver.isExpiring`. */
const maxConcurrentCalls = 8;

/** The candidates that `Driver.isExpiring` reports. */
export async function expiringAmong(
  candidates: readonly Entry[],
  restored: readonly Entry[],
  driver: Driver,
): Promise<readonly Entry[]> {
  const expiring = new Set<Entry>();
  await mapLimited(candidates, maxConcurrentCalls, async (entry) => {
    if ((await driver.isExpiring?.(entry.ref, restored)) === true) expiring.add(entry);
  });
  return candidates.filter((entry) => expiring.has(entry));
}

/** The error of a restore that has done everything, but could not save these entries. */
export function expiringError(entries: readonly Entry[]): BackendError {
  const failures = new Failures();
  const failure = new BackendError("conflict", "it is being deleted", {
    outcome: "pending",
    retryable: true,
  });
  for (const { ref } of entries) failures.add(ref, failure);
  return failures.toError("the rest is restored, but restore again when these are gone");
}

/** Whether a restore has failed only because the system is deleting some of its resources. */
export function isOnlyExpiring(error: unknown): boolean {
  return BackendError.is(error, "conflict") && error.outcome === "pending";
}
