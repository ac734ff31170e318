/** Connection pools, shared by all handles of this process that use the same server. */

import { Agent } from "node:http";
import { Agent as TlsAgent } from "node:https";
import { Socket } from "node:net";
import type { ConnectionOptions } from "node:tls";

/**
 * Nomad accepts 100 connections from one client address by default. With this size, five busy
 * processes on one host stay below that limit, including their event streams.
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

/**
 * Returns the pool for a server.
 *
 * @param route Equal for clients with the same server and TLS settings.
 * @param tls Called for each connection. Undefined for a server without TLS.
 */
export function leasePool(
  route: string,
  size: number,
  tls: (() => ConnectionOptions) | undefined,
): PoolLease {
  const key = `${route} ${size}`;
  const pool = pools.getOrInsertComputed(key, () => ({
    agent: createAgent(size, tls),
    leases: new Set<PoolLease>(),
  }));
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

function createAgent(size: number, tls: (() => ConnectionOptions) | undefined): Agent {
  const options = { keepAlive: true, maxSockets: size, timeout: idleTimeoutMs };
  if (tls === undefined) return new Agent(options);
  // A resumed session would keep the client certificate that it began with.
  const agent = new TlsAgent({ ...options, maxCachedSessions: 0 });
  const connect = agent.createConnection.bind(agent);
  agent.createConnection = (request, onCreated) => {
    try {
      return connect({ ...request, ...tls() }, onCreated);
    } catch (error) {
      // For a request that has waited in the queue, nothing would catch this.
      onCreated?.(error as Error, new Socket());
      return undefined;
    }
  };
  return agent;
}
