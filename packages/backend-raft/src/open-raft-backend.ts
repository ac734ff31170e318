/** Opens a store on an existing etcd cluster, or on one in which this process runs a member. */

import { BackendError, type StoreBackend } from "@engenho/sdk";
import { checkEndpoints, checkOptions } from "./check-options.ts";
import { EtcdClient } from "./etcd/etcd-client.ts";
import { warnOfKubernetesKeys } from "./kubernetes-keys.ts";
import { layoutOf } from "./layout.ts";
import { checkServerVersion } from "./old-etcd.ts";
import { checkOneCluster } from "./one-cluster.ts";
import { backendName, openDriver } from "./open-driver.ts";
import type { RaftMemberBackend } from "./open-raft-member.ts";
import { RaftDriver } from "./raft-driver.ts";
import type { RaftBackendOptions, RaftMemberOptions } from "./raft-options.ts";

/** How long an operation waits for the cluster, unless `timeoutMs` is set. */
export const defaultTimeoutMs = 5_000;

/**
 * Opens or creates the store with this prefix on an existing cluster.
 *
 * @throws BackendError with verb `open`: `invalid_reference` for an invalid prefix or endpoints of
 *   several clusters, `unavailable` if no member with a quorum responds, or `permission_denied`.
 * @throws TypeError for invalid options.
 *
 * @example
 * const store = await createRaftBackend({ endpoints: ["http://127.0.0.1:2379"], prefix: "shop" });
 */
export function createRaftBackend(options: RaftBackendOptions): Promise<StoreBackend>;
/**
 * Runs an etcd member for this node and opens a store on its cluster. The first start creates the
 * cluster from `peers`; later starts read it from `logDir`. The promise resolves once the member
 * has joined a quorum, which on a first start needs more than half of the nodes.
 *
 * etcd exits when the store is closed or this process ends, even by SIGKILL. If it exits
 * unexpectedly, it is restarted with backoff, and the store uses the other members meanwhile.
 *
 * @throws BackendError with verb `open`: `unavailable` if etcd is missing, keeps exiting or finds
 *   no quorum in time; `unsupported` if it is too old; `locked` if `logDir` is in use; `conflict`
 *   if `logDir` belongs to another node or was initialised with other peers, or a peer uses
 *   another scheme; `corrupt` if its Raft log is missing; `permission_denied`; `invalid_reference`
 *   for an invalid prefix.
 * @throws TypeError for invalid options, and without `tls`, unless `allowLocalUsers` or `insecure`
 *   allows that.
 *
 * @example
 * const store = await createRaftBackend({
 *   nodeId: 1,
 *   peers: { 1: "https://127.0.0.1:2380" },
 *   logDir: "/var/lib/shop",
 *   tls: { ca, cert, key },
 * });
 */
export function createRaftBackend(options: RaftMemberOptions): Promise<RaftMemberBackend>;
export async function createRaftBackend(
  options: RaftBackendOptions | RaftMemberOptions,
): Promise<StoreBackend> {
  checkOptions(options);
  try {
    if (!isMemberOptions(options)) return await openOnCluster(options);
    // Import lazily: members lock their directory with a native addon that not every platform has.
    const { openRaftMember } = await import("./open-raft-member.ts");
    return await openRaftMember(options);
  } catch (error) {
    if (error instanceof TypeError) throw error;
    throw BackendError.from(error, { backend: backendName, verb: "open" });
  }
}

/** @throws TypeError if the options mix the two modes. */
function isMemberOptions(
  options: RaftBackendOptions | RaftMemberOptions,
): options is RaftMemberOptions {
  const given: Partial<Record<"endpoints" | "nodeId" | "peers" | "logDir", unknown>> = options;
  const { endpoints, nodeId, peers, logDir } = given;
  if (nodeId !== undefined && endpoints !== undefined)
    throw new TypeError("set either endpoints or nodeId, not both");
  if (nodeId === undefined && endpoints === undefined && (peers ?? logDir) !== undefined)
    throw new TypeError("nodeId is missing: set it to this node's id in peers");
  return nodeId !== undefined;
}

async function openOnCluster(options: RaftBackendOptions): Promise<StoreBackend> {
  const { prefix, timeoutMs = defaultTimeoutMs } = options;
  const endpoints = checkEndpoints(options.endpoints, options.tls !== undefined);
  if (typeof prefix !== "string") throw new TypeError("prefix must be a string");
  const layout = layoutOf(prefix);
  const client = new EtcdClient({ ...options, endpoints, timeoutMs, probeKey: layout.pointer });
  const survey = client.surveyClusters();
  const store = await openDriver(new RaftDriver(client, layout), options);
  try {
    await checkOneCluster(client, survey);
  } catch (error) {
    await store.close();
    throw error;
  }
  void checkServerVersion(client);
  // Other stores are known to be meant, and need no further request.
  if (store.resourceCount() === 0 || prefix.endsWith("registry"))
    void warnOfKubernetesKeys(client, prefix);
  return store;
}
