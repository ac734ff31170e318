/** Lists the jobs in a store's namespaces. */

import type { ApiClient } from "../api/api-client.ts";
import { apiError, notNomadError, parseResponse } from "../api/api-error.ts";
import { type Job, namespaceOf, type StoreScope } from "./job.ts";

/** The jobs at one instant. */
export interface JobList {
  /** Includes the jobs of other clients. */
  readonly jobs: readonly Job[];
  /** The index of the last change to any job of the cluster, including changes of status. */
  readonly index: number;
}

/** The `namespace` parameter that covers the store. */
export function namespaceQuery({ only, prefix }: StoreScope): string {
  return only === undefined ? "*" : prefix + only;
}

/**
 * Whether the job is in one of the store's namespaces, and is not the child of a periodic or
 * parameterized job.
 */
export function isInScope(job: Job, { prefix }: StoreScope): boolean {
  return !job.ParentID && namespaceOf(job).startsWith(prefix);
}

interface ListOptions {
  readonly signal?: AbortSignal | undefined;
  /** Whether the jobs include their `meta`. Default false. */
  readonly meta?: boolean;
  /** Waits up to a second for the list to reach this index. */
  readonly minimumIndex?: number;
}

export async function listJobs(
  client: ApiClient,
  scope: StoreScope,
  { signal, meta = false, minimumIndex = 0 }: ListOptions = {},
): Promise<JobList> {
  const blocking = minimumIndex > 1 ? { index: String(minimumIndex - 1), wait: "1s" } : {};
  const filter = scope.prefix === "" ? {} : { filter: `Namespace contains "${scope.prefix}"` };
  const query = { namespace: namespaceQuery(scope), meta: String(meta), ...filter, ...blocking };
  const response = await client.send({ path: "jobs", query, signal });
  if (response.status === 404) throw notNomadError("none");
  if (response.status !== 200) throw apiError(response, "none");
  const jobs = parseResponse(response.text, "none") ?? [];
  if (!Array.isArray(jobs)) throw notNomadError("none");
  const inScope = (jobs as readonly Job[]).filter((job) => isInScope(job, scope));
  return { jobs: inScope, index: response.index };
}
