/** Refuses to open a store on the endpoints of several clusters. */

import { BackendError } from "@engenho/sdk";
import { settledWithin } from "@engenho/sdk/internal";
import type { EtcdClient } from "./etcd/etcd-client.ts";

/** How long a silent member delays an open. The client still checks it before its first use. */
const graceMs = 250;

/**
 * @param survey The result of `client.surveyClusters()`, which has run beside the load.
 * @throws BackendError `invalid_reference`
 */
export async function checkOneCluster(client: EtcdClient, survey: Promise<void>): Promise<void> {
  await settledWithin(client.clock, survey, graceMs);
  const mismatch = client.clusterMismatch;
  if (mismatch === undefined) return;
  const reason = `${mismatch.join(" and ")} belong to different etcd clusters: list only the members of one`;
  throw new BackendError("invalid_reference", reason);
}
