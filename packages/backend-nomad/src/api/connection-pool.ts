/** Connection pools, shared by all handles of this process that use the same server. */

import { Agent } from "node:http";
import { Agent as TlsAgent } from "node:https";

/**
 * Nomad accepts 100 connections from one client address by default. With this size, five busy processes on one host stay below
 * that limit, including their event streams.
 */
export const poolSize = 16;
/** The size for scratch stores. The conformance suite runs up to eight processes by default. */
export const scratchPoolSize = 8;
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
export function leasePool({ origin, protocol }: URL, size: number): PoolLease {
  const key = `${origin} ${size}`;
  const pool = pools.get(key) ?? {
    agent: createAgent(protocol, size),
    leases: new Set<PoolLease>(),
  };
  pools.set(key, pool);
  const lease: PoolLease = {
    agent: pool.agent,
    release() {
      if (!pool.leases.delete(lease) || pool.leases.size > 0) return;
      pools.delete(key);
      pool.agent.destroy();
    },
  };
  pool.leases.add(lease);
  return lease;
}

function createAgent(protocol: string, size: number): Agent {
  const options = { keepAlive: true, maxSockets: size, timeout: idleTimeoutMs };
  return protocol === "https:" ? new TlsAgent(options) : new Agent(options);
}
