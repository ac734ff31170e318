/** Opens a store on an existing etcd cluster, or on one in which this process runs a member. */
import { type StoreBackend } from "@engenho/sdk";
import type { RaftMemberBackend } from "./open-raft-member.ts";
import type { RaftBackendOptions, RaftMemberOptions } from "./raft-options.ts";
/** How long an operation waits for the cluster, unless `timeoutMs` is set. */
export declare const defaultTimeoutMs = 5000;
/**
 * Opens or creates the store with this prefix on an existing cluster.
 *
 * @throws BackendError with verb `open`: `invalid_reference` for an invalid prefix, `unavailable`
 *   if no member with a quorum responds, or `permission_denied`.
 * @throws TypeError for invalid options.
 *
 * @example
 * const store = await createRaftBackend({ endpoints: ["http://127.0.0.1:2379"], prefix: "shop" });
 */
export declare function createRaftBackend(options: RaftBackendOptions): Promise<StoreBackend>;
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
 *   if `logDir` belongs to another node or was initialised with other peers; `corrupt` if its Raft
 *   log is missing; `permission_denied`; `invalid_reference` for an invalid prefix.
 * @throws TypeError for invalid options, and for `http` on a non-loopback address without
 *   `insecure`.
 *
 * @example
 * const store = await createRaftBackend({
 *   nodeId: 1,
 *   peers: { 1: "http://127.0.0.1:2380" },
 *   logDir: "/var/lib/shop",
 * });
 */
export declare function createRaftBackend(options: RaftMemberOptions): Promise<RaftMemberBackend>;
//# sourceMappingURL=open-raft-backend.d.ts.map