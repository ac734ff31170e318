/** Orders a restore's writes when some resources depend on others. */

import { BackendError, type ResourceRef } from "../../contract/index.ts";
import type { Entry } from "../cache/entry.ts";
import type { Driver } from "../driver.ts";
import { typeName } from "../wrong-result.ts";

/** One turn of an entry. */
export interface Put {
  readonly entry: Entry;
  /** Whether the entry has a later turn. */
  readonly isEarly: boolean;
}

/**
 * Groups the puts of a restore by the driver's ranks, lowest first.
 *
 * @throws BackendError `internal` if a rank is not a finite number.
 */
export function inWriteOrder(entries: readonly Entry[], driver: Driver): (readonly Put[])[] {
  if (driver.restoreOrder === undefined)
    return [entries.map((entry) => ({ entry, isEarly: false }))];
  const puts = entries.flatMap((entry) => {
    const rank = checkRank(driver.restoreOrder?.(entry.ref, entries), "restoreOrder");
    const early = checkRank(
      driver.earlyRestoreOrder?.(entry.ref, entries) ?? rank,
      "earlyRestoreOrder",
    );
    const last = { entry, rank, isEarly: false };
    return early < rank ? [{ entry, rank: early, isEarly: true }, last] : [last];
  });
  return byRank(puts, ({ rank }) => rank);
}

/**
 * Groups the removals of a restore by the driver's ranks, highest first.
 *
 * @throws BackendError `internal` if a rank is not a finite number.
 */
export function inRemovalOrder(
  references: readonly ResourceRef[],
  restored: readonly Entry[],
  driver: Driver,
): (readonly ResourceRef[])[] {
  if (driver.restoreOrder === undefined) return [references];
  const rankOf = (ref: ResourceRef): number =>
    checkRank(driver.restoreOrder?.(ref, restored), "restoreOrder");
  return byRank(references, rankOf).toReversed();
}

/** Keeps the order of the items within a rank. */
function byRank<T>(items: readonly T[], rankOf: (item: T) => number): (readonly T[])[] {
  return [...Map.groupBy(items, rankOf)].sort(([a], [b]) => a - b).map(([, rank]) => rank);
}

function checkRank(rank: unknown, member: keyof Driver): number {
  if (typeof rank === "number" && Number.isFinite(rank)) return rank;
  const reason = `driver.${member} must return a finite number, not ${typeof rank === "number" ? rank : typeName(rank)}`;
  throw new BackendError("internal", reason, { outcome: "none" });
}
