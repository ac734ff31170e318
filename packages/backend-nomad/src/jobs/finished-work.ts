/** Finds out whether a new version of a job would repeat work. */

import type { ApiClient } from "../api/api-client.ts";
import { type Job, jobEndpoint } from "./job.ts";

interface Allocation {
  readonly JobVersion: number;
  readonly CreateIndex: number;
  readonly DesiredStatus: string;
  readonly ClientStatus: string;
  /** Set if Nomad has replaced the allocation. */
  readonly NextAllocation?: string;
  /** Set if Nomad will replace it later. */
  readonly FollowupEvalID?: string;
}

/** Whether this version of a batch job has finished, or has an allocation that has. */
export async function hasFinishedWork(client: ApiClient, job: Job): Promise<boolean> {
  if (job.Type !== "batch") return false;
  if (job.Status === "dead") return true;
  const allocations = await client.find<readonly Allocation[] | null>(
    jobEndpoint(job, "allocations"),
  );
  return (allocations ?? []).some((one) => belongsTo(job, one) && hasFinished(one));
}

/** An earlier job with the same ID may have left allocations. */
function belongsTo(job: Job, { JobVersion, CreateIndex }: Allocation): boolean {
  return JobVersion === job.Version && CreateIndex > job.CreateIndex;
}

/** An allocation that was stopped, or that will be retried, is not done with its work. */
function hasFinished(allocation: Allocation): boolean {
  const { DesiredStatus, ClientStatus, NextAllocation, FollowupEvalID } = allocation;
  if (DesiredStatus !== "run") return false;
  return (
    ClientStatus === "complete" || (ClientStatus === "failed" && !NextAllocation && !FollowupEvalID)
  );
}
