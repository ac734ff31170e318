/** Reads jobs, their versions and their sources. */

import type { ApiClient } from "../api/api-client.ts";
import { type Job, jobEndpoint, type JobKey } from "./job.ts";

/** The text that a job version was submitted with. Nomad stores it and never evaluates it. */
export interface Source {
  readonly Source: string;
  readonly Format: string;
  /** The values of `-var` flags. */
  readonly VariableFlags?: Readonly<Record<string, string>> | null;
  /** The content of `-var-file` files. */
  readonly Variables?: string;
  /** In responses of Nomad 1.6: the index of the registration. */
  readonly JobModifyIndex?: number;
  /** The same, under the name that the documentation of later versions uses. */
  readonly JobIndex?: number;
}

/** Returns the job, or undefined if it does not exist. */
export function readJob(
  client: ApiClient,
  key: JobKey,
  signal?: AbortSignal,
): Promise<Job | undefined> {
  return client.find({ ...jobEndpoint(key), signal });
}

/**
 * Like {@link readJob}, but first waits briefly until this version can be read. Nomad publishes an
 * event just before it commits the write.
 */
export function readJobAfter(
  client: ApiClient,
  job: Job,
  signal?: AbortSignal,
): Promise<Job | undefined> {
  const query = { index: String(job.JobModifyIndex - 1), wait: "1s" };
  return client.find({ ...jobEndpoint(job, undefined, query), signal });
}

/** Returns the versions that Nomad still has (six by default), oldest first. */
export async function readVersions(
  client: ApiClient,
  key: JobKey,
  signal?: AbortSignal,
): Promise<readonly Job[]> {
  const request = { ...jobEndpoint(key, "versions"), signal };
  const response = await client.find<{ readonly Versions: readonly Job[] }>(request);
  return (response?.Versions ?? []).toSorted((one, other) => one.Version - other.Version);
}

/** Returns the source that Nomad has for this version, if any. */
export async function readSource(
  client: ApiClient,
  job: Job,
  signal?: AbortSignal,
): Promise<Source | undefined> {
  const endpoint = jobEndpoint(job, "submission", { version: String(job.Version) });
  const source = await client.find<Source>({ ...endpoint, signal });
  // Versions restart at 0 after a purge, so the source may belong to a later job with the same ID.
  const index = source?.JobModifyIndex ?? source?.JobIndex ?? 0;
  return index > job.JobModifyIndex ? undefined : source;
}
