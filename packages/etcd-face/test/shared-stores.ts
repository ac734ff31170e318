/** Handles of one store in a real etcd, each behind its own slow network. */

import { randomUUID } from "node:crypto";
import { createRaftBackend } from "@engenho/backend-raft";
import type { StoreBackend } from "@engenho/sdk";
import type { EtcdCluster } from "@engenho/testbed";
import { type Relay, startRelay } from "@engenho/testbed/faults";
import { onTestFinished } from "vitest";
import { closedAfterTest } from "./support.ts";

export async function relayTo(url: string, delayMs: number): Promise<Relay> {
  const { hostname: host, port } = new URL(url);
  const relay = await startRelay({ host, port: Number(port), delayMs });
  onTestFinished(() => relay.close());
  return relay;
}

/** Returns a function that opens handles of one new store, by default each through a new relay. */
export function newStore(cluster: EtcdCluster): (relay?: Relay) => Promise<StoreBackend> {
  const prefix = randomUUID();
  return async (relay) => {
    const { host, port } = relay ?? (await relayTo(cluster.endpoints[0] ?? "", 2));
    const endpoints = [`http://${host}:${port}`];
    return closedAfterTest(await createRaftBackend({ endpoints, prefix }));
  };
}
