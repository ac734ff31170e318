/** What Nomad says of a job that it runs. */

import type { LiveState } from "@engenho/sdk";
import type { Job } from "./job.ts";

/** Counts of a job's allocations, by group. */
export interface Summary {
  readonly Summary: Readonly<Record<string, Readonly<Record<string, number>>>> | null;
}

/** Allocations that have not begun, or cannot be reached. */
const waiting = ["Queued", "Starting", "Unknown"];
/** These stay in the summary after others have replaced them. */
const ended = ["Failed", "Lost"];

/** Ready is what runs, or has ended well, in each of its groups. */
export function liveState(job: Job, summary: Summary | undefined): Omit<LiveState, "ref"> {
  const groups = Object.entries(summary?.Summary ?? {}).flatMap(([group, counts]) =>
    [...(counts["Running"] ? [] : ended), ...waiting]
      .filter((state) => (counts[state] ?? 0) > 0)
      .map((state) => `${counts[state]} of group ${group} ${state.toLowerCase()}`),
  );
  const isWell = job.Status !== "pending" && groups.length === 0;
  const reason = [`it is ${job.Status}`, job.StatusDescription, ...groups].filter(Boolean);
  const object = { ...job, Summary: summary?.Summary ?? null };
  return { ready: isWell, reason: isWell ? null : reason.join(", "), object };
}
