/** Implements the option `preserveCounts`. */

import type { Job, TaskGroup } from "./job.ts";

/** A job with the counts that are running. */
export interface CountedJob {
  readonly job: Partial<Job>;
  /** Whether any count differs from the job file's. */
  readonly hasOtherCounts: boolean;
}

/**
 * Gives each group its current count, limited to the new `scaling` range. New groups keep the count
 * in the job file.
 */
export function withCurrentCounts(job: Partial<Job>, current: Job): CountedJob {
  let hasOtherCounts = false;
  const TaskGroups = (job.TaskGroups ?? []).map((group): TaskGroup => {
    const running = current.TaskGroups?.find(({ Name }) => Name === group.Name)?.Count;
    if (typeof running !== "number") return group;
    const { Min, Max } = group.Scaling ?? {};
    const Count = Math.min(Math.max(running, Min ?? 0), Max ?? Infinity);
    if (Count === (group.Count ?? Min ?? 1)) return group;
    hasOtherCounts = true;
    // Nomad uses the count as the minimum if `scaling` has none, and that must stay the count in
    // the file.
    const Scaling = group.Scaling && {
      ...group.Scaling,
      Min: Min ?? Math.min(group.Count ?? 1, Count),
    };
    return { ...group, Count, Scaling: Scaling ?? null };
  });
  return { job: { ...job, TaskGroups }, hasOtherCounts };
}
