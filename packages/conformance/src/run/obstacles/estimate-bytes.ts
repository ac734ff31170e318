/** How much room a check needs. The figures are the growth of etcd's database, rounded up. */

import { type CheckSettings, isQuick } from "../../stores/check-settings.ts";
import type { Task } from "../schedule.ts";

interface Estimate {
  readonly bytes: number;
  /** Whether the check's length varies, so that this much must stay free while it runs. */
  readonly isOngoing: boolean;
}

export function estimateBytes({ requirement }: Task, settings: CheckSettings): Estimate {
  const { megabytes, cost, isBroad } = requirement;
  if (megabytes !== undefined) return { bytes: megabytes * 1e6, isOngoing: false };
  const isLong = isBroad === true || cost === "slow";
  if (isQuick(settings.size)) return { bytes: isLong ? 3e6 : 1e6, isOngoing: false };
  return { bytes: isBroad === true ? 32e6 : isLong ? 8e6 : 2e6, isOngoing: isLong };
}
