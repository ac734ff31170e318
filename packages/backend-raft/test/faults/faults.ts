/** The faults injected while clients work. Each one repairs what it broke before it ends. */

import { setTimeout as sleep } from "node:timers/promises";
import type { EtcdCluster } from "@engenho/testbed";
import type { Clients, Fault } from "@engenho/testbed/faults";
import { gateway } from "../support.ts";

/** The cluster that faults are injected into. */
interface RaftSystem {
  readonly cluster: EtcdCluster;
  /** The member that a handle's watch is connected to. */
  watchedEndpoint(): unknown;
}

type Scene = RaftSystem & Clients;

/** A fault. */
interface RaftFault extends Fault<RaftSystem> {
  /** Whether it needs network namespaces. */
  readonly needsNetwork?: boolean;
}

/** How long a member stalls or is cut off, in milliseconds. */
const STALL_MS = 5_000;
/** The number of writes that shows that the cluster works. */
const SOME = 50;
/** The database quota, which one fault fills. Clients write far less in a run. */
const QUOTA_BYTES = 64 * 1024 * 1024;

/** The members' command-line flags. */
export const clusterFlags: readonly string[] = ["--quota-backend-bytes", String(QUOTA_BYTES)];

export const faults: readonly RaftFault[] = [
  {
    name: "kill -9 of the leader",
    strike: async ({ cluster, written }) => {
      const leader = await cluster.leader();
      await leader.kill();
      await written(SOME);
      await leader.start();
    },
  },
  {
    name: "kill -9 of a follower",
    strike: async (scene) => {
      const follower = await someFollower(scene);
      await follower.kill();
      await scene.written(SOME);
      await follower.start();
    },
  },
  {
    name: "SIGSTOP of the leader",
    strike: async ({ cluster }) => {
      const leader = await cluster.leader();
      leader.pause();
      await sleep(STALL_MS);
      leader.resume();
    },
  },
  {
    name: "partition of the leader",
    needsNetwork: true,
    strike: async ({ cluster, written }) => {
      const leader = cluster.members.indexOf(await cluster.leader());
      const others = cluster.members.map((_, index) => index).filter((index) => index !== leader);
      await cluster.network?.partition([others]);
      await Promise.all([sleep(STALL_MS), written(SOME)]);
      await cluster.network?.heal();
    },
  },
  {
    name: "leader cut off from clients",
    needsNetwork: true,
    strike: async ({ cluster, written }) => {
      const leader = cluster.members.indexOf(await cluster.leader());
      await cluster.network?.setClientCable(leader, false);
      await Promise.all([sleep(STALL_MS), written(SOME)]);
      await cluster.network?.setClientCable(leader, true);
    },
  },
  {
    name: "compaction under watch",
    strike: async (scene) => {
      const follower = await watchedFollower(scene);
      const { endpoint } = await scene.cluster.leader();
      follower.pause();
      // Compact while its watches are stalled, so that the revisions they missed are gone when they
      // reconnect.
      for (let i = 0; i < 2; i++) await gateway(endpoint, "kv/put", { key: filler, value: "" });
      await compact(endpoint);
      await sleep(STALL_MS);
      follower.resume();
    },
  },
  {
    name: "restart of all members",
    strike: async ({ cluster: { members } }) => {
      await Promise.all(members.map((member) => member.kill()));
      await Promise.all(members.map((member) => member.start()));
    },
  },
  {
    name: "full disk",
    strike: async ({ cluster }) => {
      await fill(cluster);
      await sleep(500);
      const { endpoint } = await cluster.leader();
      await gateway(endpoint, "kv/deleterange", { key: filler });
      await compact(endpoint);
      for (const member of cluster.members)
        await gateway(member.endpoint, "maintenance/defragment", {});
      await disarm(endpoint);
    },
  },
];

const filler = btoa("filler");

async function someFollower({ cluster, random }: Scene) {
  const leader = await cluster.leader();
  const [one, ...others] = cluster.members.filter((member) => member !== leader);
  if (one === undefined) throw new Error("a cluster of one has no follower");
  return random.pick([one, ...others]);
}

/** Returns the member that serves watches, after making it a follower if it is the leader. */
async function watchedFollower({ cluster, watchedEndpoint }: Scene) {
  const { members } = cluster;
  const endpoint = watchedEndpoint();
  const watched = members.find((member) => member.endpoint === endpoint);
  const other = members.find((member) => member !== watched);
  if (watched === undefined || other === undefined) throw new Error("no member serves the watch");
  for (let leader = await cluster.leader(); leader === watched; leader = await cluster.leader()) {
    const { header } = (await gateway(other.endpoint, "maintenance/status", {})) as {
      readonly header: { readonly member_id: string };
    };
    const targetID = header.member_id;
    await gateway(watched.endpoint, "maintenance/transfer-leadership", { targetID });
  }
  return watched;
}

/** Disarms every alarm. */
async function disarm(endpoint: string): Promise<void> {
  for (;;) {
    const { alarms = [] } = (await gateway(endpoint, "maintenance/alarm", { action: "GET" })) as {
      readonly alarms?: readonly { readonly memberID: string; readonly alarm: string }[];
    };
    if (alarms.length === 0) return;
    for (const alarm of alarms)
      await gateway(endpoint, "maintenance/alarm", { action: "DEACTIVATE", ...alarm });
  }
}

/** Compacts all revisions except the latest. */
async function compact(endpoint: string): Promise<void> {
  const answer = (await gateway(endpoint, "kv/range", { key: filler })) as {
    readonly header: { readonly revision: string };
  };
  await gateway(endpoint, "kv/compaction", { revision: answer.header.revision, physical: true });
}

/** Writes outside all stores until etcd's database is full. */
async function fill(cluster: EtcdCluster): Promise<void> {
  const value = Buffer.alloc(1024 * 1024, "x").toString("base64");
  for (let i = 0; i < (2 * QUOTA_BYTES) / value.length; i++) {
    const { endpoint } = await cluster.leader();
    const isFull = await gateway(endpoint, "kv/put", { key: filler, value }).then(
      () => false,
      (error: unknown) => String(error).includes("database space exceeded"),
    );
    if (isFull) return;
  }
  throw new Error("the database did not fill");
}
