/** An etcd cluster of real processes, with methods to inject faults. */

import { freePorts } from "../run/free-ports.ts";
import { type Network, openNetwork } from "../run/network.ts";
import { until } from "../run/until.ts";
import { openWorkspace, type Workspace } from "../run/workspace.ts";
import type { FoundServer } from "../servers/find-server.ts";
import { createMember, type EtcdMember, type MemberPlan, untilHealthy } from "./etcd-member.ts";

/** Which cluster to start. */
export interface EtcdClusterOptions {
  /** The program to run, from {@link findServer}. */
  readonly server: FoundServer;
  /** How many members. Default 1. */
  readonly size?: number;
  /**
   * Whether each member runs in its own network namespace, so that `network` can partition them.
   * Needs root. Default false: all on the loopback address.
   */
  readonly namespaces?: boolean;
  /** More arguments for every member: `["--quota-backend-bytes", "16777216"]`. Default none. */
  readonly flags?: readonly string[];
}

/** A running cluster. Closing it leaves nothing behind. */
export interface EtcdCluster extends AsyncDisposable {
  /** In a fixed order. */
  readonly members: readonly EtcdMember[];
  /** Where clients reach the members. */
  readonly endpoints: readonly string[];
  /** Partitions the members, if `namespaces` is set. Each member has the same index as its host. */
  readonly network: Network | undefined;
  /**
   * Waits for a leader and returns it. If several members claim to lead, returns the one with the
   * latest term.
   */
  leader(): Promise<EtcdMember>;
  /** Waits until every member is healthy. It does not start or resume any. */
  healthy(): Promise<void>;
  /** Kills all members and removes their data. Idempotent. */
  close(): Promise<void>;
}

/** How often to try starting with new ports if another process has taken one. */
const ATTEMPTS = 3;

/**
 * Starts a cluster and resolves when it is healthy. It stops when it is closed, or when this
 * process exits or is killed.
 *
 * @example
 * await using cluster = await startEtcd({ server, size: 3 });
 * await (await cluster.leader()).kill();
 *
 * @throws Error With the end of a member's log.
 */
export async function startEtcd(options: EtcdClusterOptions): Promise<EtcdCluster> {
  for (let attempt = 1; ; attempt++) {
    const workspace = await openWorkspace();
    try {
      return await startIn(workspace, options);
    } catch (error) {
      await workspace.close();
      const portWasTaken =
        error instanceof Error && error.message.includes("address already in use");
      if (!portWasTaken || attempt === ATTEMPTS) throw error;
    }
  }
}

async function startIn(workspace: Workspace, options: EtcdClusterOptions): Promise<EtcdCluster> {
  const { size = 1, namespaces = false } = options;
  const network = namespaces ? await openNetwork(workspace, size) : undefined;
  const plans = await planMembers(size, network, options);
  const members = plans.map((plan) => createMember(workspace, plan));
  for (const member of members) await member.start();
  await untilHealthy(members);
  const close = async (): Promise<void> => {
    await network?.close();
    await workspace.close();
  };
  return {
    members,
    endpoints: members.map(({ endpoint }) => endpoint),
    network,
    leader: () => until("a leader", () => leaderOf(members)),
    healthy: () => untilHealthy(members),
    close,
    [Symbol.asyncDispose]: close,
  };
}

async function planMembers(
  size: number,
  network: Network | undefined,
  { server, flags = [] }: EtcdClusterOptions,
): Promise<readonly MemberPlan[]> {
  const ports = network === undefined ? await freePorts(2 * size) : [];
  const places = Array.from({ length: size }, (_, index) => {
    const host = network?.hosts[index];
    const clientPort = ports[2 * index] ?? 2379;
    const peerPort = ports[2 * index + 1] ?? 2380;
    return {
      name: `m${index}`,
      clientUrl: `http://${host?.clientAddress ?? "127.0.0.1"}:${clientPort}`,
      peerUrl: `http://${host?.peerAddress ?? "127.0.0.1"}:${peerPort}`,
      prefix: host?.prefix ?? [],
    };
  });
  const peers = places.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(",");
  const shared = ["--initial-cluster", peers, "--logger", "zap", "--log-level", "warn"];
  return places.map((place) => ({ ...place, command: [server.path, ...shared, ...flags] }));
}

/** A partitioned member may still claim to lead, so the latest term decides. */
async function leaderOf(members: readonly EtcdMember[]): Promise<EtcdMember | undefined> {
  const terms = await Promise.all(members.map((member) => member.leadsInTerm()));
  const latest = Math.max(...terms.map((term) => term ?? -1));
  return latest === -1 ? undefined : members[terms.indexOf(latest)];
}
