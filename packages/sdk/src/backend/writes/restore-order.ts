/** The order in which a restore writes where some resources need others. */

import { BackendError, type ResourceRef } from "../../contract/index.ts";
import type { Driver, StoredEntry } from "../driver.ts";

/**
 * One list for each rank that the driver gives, lowest first; within a rank the order stays as it is.
 *
 * @throws BackendError `internal` for a rank that is no number.
 */
export function inRestoreOrder<T>(
  items: readonly T[],
  refOf: (item: T) => ResourceRef,
  driver: Driver,
  restored: readonly StoredEntry[],
): (readonly T[])[] {
  if (driver.restoreOrder === undefined) return [items];
  const ranks = Map.groupBy(items, (item) =>
    checkRank(driver.restoreOrder?.(refOf(item), restored)),
  );
  return [...ranks].sort(([a], [b]) => a - b).map(([, rank]) => rank);
}

function checkRank(rank: unknown): number {
  if (typeof rank === "number" && Number.isFinite(rank)) return rank;
  const reason = `driver.restoreOrder must give a finite number, and has given ${String(rank)}`;
  throw new BackendError("internal", reason, { outcome: "none" });
}
