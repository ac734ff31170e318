/** Connection pools, shared by all handles of this process that use the same server. */

import { Agent } from "node:http";
import { Agent as TlsAgent } from "node:https";
import { inSharedContext } from "./shared-context.ts";

/**
 * Nomad accepts 100 connections from one client address by default. With this size, five busy processes on one host stay below
 * that limit, including their event streams.
 */
export const poolSize = 16;
/** Idle connections count against that limit too, so they are closed after this time. */
const idleTimeoutMs = 5_000;

/** One handle's use of a pool. */
export interface PoolLease {
  readonly agent: Agent;
  /** Closes the pool if no other handle uses it. Idempotent. */
  release(): void;
}

const pools = new Map<string, { readonly agent: Agent; readonly leases: Set<PoolLease> }>();

/** Returns the server's pool. Node keeps connections with different TLS options apart within a pool. */
export function leasePool({ origin, protocol }: URL): PoolLease {
  const pool = pools.get(origin) ?? { agent: createAgent(protocol), leases: new Set<PoolLease>() };
  pools.set(origin, pool);
  const lease: PoolLease = {
    agent: pool.agent,
    release() {
      if (!pool.leases.delete(lease) || pool.leases.size > 0) return;
      pools.delete(origin);
      pool.agent.destroy();
    },
  };
  pool.leases.add(lease);
  return lease;
}

function createAgent(protocol: string): Agent {
  const options = { keepAlive: true, maxSockets: poolSize, timeout: idleTimeoutMs };
  const agent = protocol === "https:" ? new TlsAgent(options) : new Agent(options);
  const connect = agent.createConnection.bind(agent);
  agent.createConnection = (...args) => inSharedContext(() => connect(...args));
  return agent;
}
