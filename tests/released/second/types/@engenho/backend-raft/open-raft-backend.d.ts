/** Opens a store on an etcd cluster: one that is there, or one that this process runs a member of. */
import { type StoreBackend } from "@engenho/sdk";
import type { RaftMemberBackend } from "./open-raft-member.ts";
import type { RaftBackendOptions, RaftMemberOptions } from "./raft-options.ts";
/**
 * Opens the store with this prefix on a cluster that is there; where there is none, it is made.
 *
 * @throws BackendError with verb `open`: `invalid_reference` for the prefix, `unavailable` where no member with a quorum
 * answers, `permission_denied`. TypeError for options that can't be.
 *
 * @example
 * const store = await createRaftBackend({ endpoints: ["http://127.0.0.1:2379"], prefix: "shop" });
 */
export declare function createRaftBackend(options: RaftBackendOptions): Promise<StoreBackend>;
/**
 * Runs this node's member of a cluster, and opens a store on it. The first boot founds the cluster with `peers`, later ones
 * know it from `logDir`. It resolves once the member is one of a quorum: on a first boot, when more than half of the nodes
 * have been started.
 *
 * etcd ends when the store is closed and when this process ends, by SIGKILL too. When it ends by itself, it is started
 * again, after ever longer pauses; meanwhile other members are asked.
 *
 * @throws BackendError with verb `open`: `unavailable` where there is no etcd program, where it ends again and again or is
 * not one of a quorum in time, `unsupported` where it is too old, `locked` where the directory is in use, `conflict` where
 * it is another node's or was begun with other peers, `corrupt` where it has lost its log, `permission_denied`, `invalid_reference` for the prefix.
 * TypeError for options that can't be, and for `http` off the loopback address without `insecure`.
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