/** What writes and restores have in common when they call the driver. */

import { BackendError, type SnapshotFacts } from "../../contract/index.ts";
import type { Entry } from "../cache/entry.ts";
import type { Driver } from "../driver.ts";
import { ForeignObjectError, StoreFailedError } from "../driver-errors.ts";
import type { Lifecycle } from "../lifecycle.ts";

/** Converts a driver's error to a BackendError. A StoreFailedError also fails the store. */
export function driverFailure(
  lifecycle: Lifecycle,
  error: unknown,
  outcome: "none" | "unknown" = "unknown",
): BackendError {
  if (error instanceof ForeignObjectError) return error;
  if (error instanceof StoreFailedError) return lifecycle.fail(error);
  return BackendError.from(error, { outcome });
}

/**
 * Runs `Driver.check` and returns its warnings. Its errors always get outcome `none`, because
 * nothing has been written yet.
 */
export async function checkEntry(
  driver: Driver,
  lifecycle: Lifecycle,
  entry: Entry,
  restored?: readonly Entry[],
  facts?: SnapshotFacts,
): Promise<readonly string[]> {
  const warnings: string[] = [];
  try {
    await driver.check?.(entry, restored, (line) => void warnings.push(line), facts);
    return warnings;
  } catch (error) {
    const { code, reason, field, retryable } = driverFailure(lifecycle, error, "none");
    throw new BackendError(code, reason, { field, retryable, outcome: "none", cause: error });
  }
}
