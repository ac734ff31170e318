/** How much room a check needs. The figures are the growth of etcd's database, rounded up. */

import { type CheckSettings, isQuick, sizeOf } from "../../stores/check-settings.ts";
import type { Task } from "../schedule.ts";

/** The checks of large bodies and stores, which do not shrink in a quick run. */
const megabytesById: Readonly<Record<string, number>> = {
  "CORE-013": 5,
  "CORE-100": 4,
  "CORE-117": 24,
  "CORE-119": 3,
  "CORE-125": 18,
  "CORE-126": 6,
  "DUR-003": 24,
};

interface Estimate {
  readonly bytes: number;
  /** Whether the check's length varies, so that this much must stay free while it runs. */
  readonly isOngoing: boolean;
}

export function estimateBytes({ requirement }: Task, settings: CheckSettings): Estimate {
  const { id, cost, isBroad } = requirement;
  const known = megabytesById[id];
  if (known !== undefined) return { bytes: known * 1e6, isOngoing: false };
  const isLong = isBroad === true || cost === "slow";
  if (isQuick(sizeOf(settings))) return { bytes: isLong ? 3e6 : 1e6, isOngoing: false };
  return { bytes: isBroad === true ? 32e6 : isLong ? 8e6 : 2e6, isOngoing: isLong };
}
