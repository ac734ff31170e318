/** What Nomad knows about a snapshot: where the token could look, and which jobs had finished. */

import { referenceKey, type SnapshotFacts, type StoredEntry } from "@engenho/sdk";
import type { ApiClient } from "./api/api-client.ts";
import { apiError, parseResponse } from "./api/api-error.ts";
import { listNamespaces } from "./api/namespaces.ts";
import { listJobs } from "./jobs/job-list.ts";
import { type Job, namespaceOf, referenceOf, type StoreScope } from "./jobs/job.ts";

/** A job as the list shows it. */
interface ListedJob extends Job {
  readonly JobSummary?: {
    readonly Summary?: Readonly<Record<string, { Complete?: number; Failed?: number }>> | null;
  } | null;
}

/**
 * Implements `Driver.snapshotFacts`.
 *
 * @param isMissed Whether the handle has not seen a job, as after its token has gained a right.
 */
export async function snapshotFacts(
  entries: readonly StoredEntry[],
  client: ApiClient,
  store: StoreScope,
  isMissed: (job: Job) => boolean,
  signal: AbortSignal,
): Promise<SnapshotFacts> {
  const { jobs } = await listJobs(client, store, { signal });
  const unfinished = new Set(
    jobs.filter((job) => !hasFinished(job)).map((job) => referenceKey(referenceOf(job, store))),
  );
  // A job that the list lacks has just been collected, which happens only when it has ended.
  const finished = entries
    .map(({ ref }) => ref)
    .filter((ref) => !unfinished.has(referenceKey(ref)));
  const namespaces = await readableNamespaces(jobs, client, store, isMissed, signal);
  return { ...(namespaces && { scope: [{ namespaces }] }), finished };
}

function hasFinished({ Type, Status, Periodic, ParameterizedJob, JobSummary }: ListedJob): boolean {
  const runsOnce = (Type === "batch" || Type === "sysbatch") && !Periodic && !ParameterizedJob;
  const groups = Object.values(JobSummary?.Summary ?? {});
  return runsOnce && Status === "dead" && groups.some(({ Complete, Failed }) => Complete || Failed);
}

/**
 * Undefined for all. A policy for `*` does not count as that, because another rule may deny a
 * namespace, and Nomad then hides even its name.
 */
async function readableNamespaces(
  jobs: readonly Job[],
  client: ApiClient,
  { only, prefix }: StoreScope,
  isMissed: (job: Job) => boolean,
  signal: AbortSignal,
): Promise<string[] | undefined> {
  if (only !== undefined) return [only];
  if (await hasAllRights(client, signal)) return undefined;
  const readable = new Set(jobs.map(namespaceOf));
  for (const namespace of (await listNamespaces(client, signal)).names) {
    if (readable.has(namespace) || !namespace.startsWith(prefix)) continue;
    const response = await client.send({ path: "jobs", query: { namespace }, signal });
    if (response.status === 200) readable.add(namespace);
    else if (response.status !== 403) throw apiError(response, "none");
  }
  for (const job of jobs.filter(isMissed)) readable.delete(namespaceOf(job));
  return [...readable].map((namespace) => namespace.slice(prefix.length)).sort();
}

/** Whether the token is a management token, or the cluster has no ACLs. */
async function hasAllRights(client: ApiClient, signal: AbortSignal): Promise<boolean> {
  const response = await client.send({ path: "acl/token/self", signal });
  // Without ACLs, Nomad 1.6 refuses this request, and later releases make a token up.
  if (response.status === 400) return true;
  if (response.status !== 200) return false;
  const { Type, AccessorID } = Object(parseResponse(response.text, "none"));
  return Type === "management" || AccessorID === "acls-disabled";
}
