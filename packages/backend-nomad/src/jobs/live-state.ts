/** Decides whether a job is ready, from its deployment and its allocations. */

import type { LiveState } from "@engenho/sdk";
import type { ApiClient } from "../api/api-client.ts";
import { type Job, jobEndpoint } from "./job.ts";

/** Allocation counts by group and state. They cover all versions of the job. */
interface Summary {
  readonly Summary: Readonly<Record<string, Readonly<Record<string, number>>>> | null;
}

interface Deployment {
  readonly JobVersion: number;
  readonly JobCreateIndex: number;
  readonly Status: string;
  readonly StatusDescription: string;
}

interface Allocation {
  readonly TaskGroup: string;
  readonly NodeID: string;
  readonly JobVersion: number;
  readonly CreateIndex: number;
  readonly DesiredStatus: string;
  readonly ClientStatus: string;
}

/** Reads what Nomad knows about the running job. */
export async function readLiveState(
  client: ApiClient,
  job: Job,
  signal: AbortSignal,
): Promise<Omit<LiveState, "ref">> {
  const read = <T>(endpoint: string): Promise<T | null | undefined> =>
    client.find({ ...jobEndpoint(job, endpoint), signal });
  const [summary, deployment, allocations] = await Promise.all([
    read<Summary>("summary"),
    read<Deployment>("deployment"),
    read<readonly Allocation[]>("allocations"),
  ]);
  const counts = summary?.Summary ?? null;
  const problems = [
    ...deploymentProblems(job, deployment ?? undefined),
    ...allocationProblems(job, allocations ?? [], counts),
  ];
  const reason = [`the job is ${job.Status}`, job.StatusDescription, ...problems];
  return {
    ready: problems.length === 0,
    reason: problems.length === 0 ? null : reason.filter(Boolean).join("; "),
    object: { ...job, Summary: counts },
  };
}

function deploymentProblems(job: Job, deployment: Deployment | undefined): readonly string[] {
  if (deployment?.JobVersion !== job.Version || deployment.JobCreateIndex !== job.CreateIndex)
    return [];
  const { Status, StatusDescription } = deployment;
  return Status === "successful" ? [] : [`deployment ${Status} (${StatusDescription})`];
}

function allocationProblems(
  job: Job,
  allocations: readonly Allocation[],
  counts: Summary["Summary"],
): readonly string[] {
  // These jobs have no allocations themselves: their children do.
  if (job.Periodic || job.ParameterizedJob) return [];
  const isSystem = job.Type === "system" || job.Type === "sysbatch";
  const runsToCompletion = job.Type === "batch" || job.Type === "sysbatch";
  const isHealthy = ({ ClientStatus }: Allocation): boolean =>
    ClientStatus === "running" || (runsToCompletion && ClientStatus === "complete");
  const current = currentAllocations(job, allocations);

  const problems = (job.TaskGroups ?? []).flatMap(({ Name, Count }) => {
    const ofGroup = current.filter(({ TaskGroup }) => TaskGroup === Name);
    const relevant = isSystem ? newestOnEachNode(ofGroup) : ofGroup;
    const queued = counts?.[Name]?.["Queued"] ?? 0;
    const wanted = isSystem ? relevant.length + queued : (Count ?? 1);
    const healthy = relevant.filter(isHealthy).length;
    if (healthy >= wanted) return [];
    const byStatus = Map.groupBy(relevant, ({ ClientStatus }) => ClientStatus);
    const states = Array.from(byStatus, ([status, list]) => `${list.length} ${status}`);
    if (queued > 0) states.push(`${queued} queued`);
    const details = states.length > 0 ? ` (${states.join(", ")})` : "";
    return [`group ${Name} has ${healthy} of ${wanted} allocations ready${details}`];
  });
  if (isSystem && current.length === 0 && problems.length === 0) return ["it runs on no node"];
  return problems;
}

/**
 * The allocations of the newest version that ran. Nomad moves an allocation to the new version when
 * it updates it in place.
 */
function currentAllocations(job: Job, allocations: readonly Allocation[]): readonly Allocation[] {
  // A finished batch job is not run for a stopped version, and a finished sysbatch job is not run
  // for an unchanged task.
  const keepsOldResult = job.Stop === true || (job.Type === "sysbatch" && job.Status === "dead");
  const version = keepsOldResult
    ? allocations.reduce((newest, { JobVersion }) => Math.max(newest, JobVersion), 0)
    : job.Version;
  return allocations.filter(
    ({ JobVersion, DesiredStatus }) =>
      JobVersion === version && (DesiredStatus === "run" || job.Stop === true),
  );
}

function newestOnEachNode(allocations: readonly Allocation[]): readonly Allocation[] {
  const oldestFirst = allocations.toSorted((one, other) => one.CreateIndex - other.CreateIndex);
  return [...new Map(oldestFirst.map((allocation) => [allocation.NodeID, allocation])).values()];
}
