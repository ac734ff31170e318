/** Orders a restore's writes when some resources depend on others. */

import { BackendError, type ResourceRef } from "../../contract/index.ts";
import type { Driver } from "../driver.ts";
import type { StoredEntry } from "../stored-entry.ts";
import { typeName } from "../wrong-result.ts";

/**
 * Groups items by the driver's rank, lowest first, keeping their order within a rank.
 *
 * @throws BackendError `internal` if a rank is not a finite number.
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
  const reason = `driver.restoreOrder must return a finite number, not ${typeof rank === "number" ? rank : typeName(rank)}`;
  throw new BackendError("internal", reason, { outcome: "none" });
}
