/**
 * Decides whether the source that Nomad has for a version really describes that version.
 *
 * Nomad copies an older source to a version that is registered without one: a scaled job gets the
 * source of the previous version, a reverted job that of its target, and any other job that of
 * version 0. Nothing in the response says so.
 */

import { isDeepStrictEqual } from "node:util";
import type { ApiClient } from "../api/api-client.ts";
import { readJobAfter, readSource, readVersions, type Source } from "./job-history.ts";
import { type Job, specOf } from "./job.ts";
import { markOf, metaKeys, withMeta } from "./marks.ts";

/** What the check needs. */
export interface SourceCheckOptions {
  readonly client: ApiClient;
  /** If true, a source still describes a job whose group counts have changed. */
  readonly preserveCounts: boolean;
}

/** Whether registering the source, without further input, would produce this version of the job. */
export async function describesJob(
  source: Source,
  job: Job,
  { client, preserveCounts }: SourceCheckOptions,
  signal?: AbortSignal,
): Promise<boolean> {
  if (source.Variables || Object.keys(source.VariableFlags ?? {}).length > 0) return false;
  if (markOf(job)?.hasOtherCounts === true && !preserveCounts) return false;
  if (broughtItsSource(job)) return true;

  // Find the version that the source was submitted with, and compare the job with that version.
  await readJobAfter(client, job, signal);
  const versions = await readVersions(client, job, signal);
  const stored = versions.find(({ JobModifyIndex }) => JobModifyIndex === job.JobModifyIndex);
  if (stored === undefined) return false;
  const origin = await findOrigin(source, stored, versions, client, signal);
  if (origin === undefined) return false;
  return isDeepStrictEqual(comparable(origin, preserveCounts), comparable(stored, preserveCounts));
}

/**
 * True for a version that this backend registered, and for an unmarked first version, which cannot
 * inherit anything.
 */
function broughtItsSource(job: Job): boolean {
  return job.Version === (markOf(job)?.version ?? 0);
}

/**
 * Returns the version that was submitted with this source, or undefined if that is no longer known.
 */
async function findOrigin(
  source: Source,
  job: Job,
  versions: readonly Job[],
  client: ApiClient,
  signal: AbortSignal | undefined,
): Promise<Job | undefined> {
  const change = markOf(job)?.change;
  const hasSource = async (version: Job): Promise<boolean> =>
    version === job || (await readSource(client, version, signal))?.Source === source.Source;

  if (change !== undefined) {
    const first = versions.find((version) => markOf(version)?.change === change);
    if (first === undefined || (first === versions[0] && !broughtItsSource(first)))
      return undefined;
    return (await hasSource(first)) ? first : undefined;
  }

  // Without a mark, a source that no earlier version has must have been submitted.
  for (const version of versions) {
    if (!(await hasSource(version))) continue;
    if (version.Version === 0) return version;
    // The exception: it may come from a version that Nomad has dropped since.
    const mayFollowDropped = version === versions[0];
    const hasDroppedFirst = version === job && versions[0]?.Version === 1;
    return mayFollowDropped || hasDroppedFirst ? undefined : version;
  }
  return undefined;
}

/** The parts of a job that its source determines. */
function comparable(job: Job, ignoreCounts: boolean): Partial<Job> {
  const spec = withMeta(specOf(job), {
    [metaKeys.legacyChange]: undefined,
    [metaKeys.finished]: undefined,
  });
  if (!ignoreCounts) return spec;
  return { ...spec, TaskGroups: (job.TaskGroups ?? []).map((group) => ({ ...group, Count: 0 })) };
}
