/** A Nomad cluster of real processes on the loopback address. */

import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { freePorts } from "../run/free-ports.ts";
import { until } from "../run/until.ts";
import { openWorkspace, type Workspace } from "../run/workspace.ts";
import { findServer, type FoundServer } from "../servers/find-server.ts";
import { nomad } from "../servers/nomad.ts";
import type { AgentPorts } from "./agent-config.ts";
import { createAgent, installProgram, type NomadAgent } from "./nomad-agent.ts";
import { nomadRequest, type NomadRequest } from "./nomad-request.ts";

/** Which cluster to start. */
export interface NomadOptions {
  /** The program to run. Default: the result of `findServer(nomad)`. */
  readonly server?: FoundServer | undefined;
  /** The number of servers. Default 1. */
  readonly size?: number;
  /**
   * Whether the first server is also a client that runs `raw_exec` tasks. Default false: jobs stay
   * pending.
   */
  readonly client?: boolean;
  /** Default `global`. */
  readonly region?: string;
  /** Whether ACLs are enabled. Default false. */
  readonly acl?: boolean;
  /** The servers' `job_max_source_size`, such as `1KB`. Default: Nomad's. */
  readonly maxSourceSize?: string;
}

/** A running cluster. */
export interface Nomad extends AsyncDisposable {
  /** The URL of the first agent. */
  readonly address: string;
  readonly agents: readonly NomadAgent[];
  /** The secret ID of a management token. Undefined without ACLs. */
  readonly managementToken: string | undefined;
  /** Sends a request to the first agent, with the management token. */
  readonly request: NomadRequest;
  /** Waits until a running agent is the leader, and returns it. */
  leader(): Promise<NomadAgent>;
  /** Kills all agents and keeps their data. */
  stop(): Promise<void>;
  /** Starts the agents that are not running, and waits until all of them know the leader. */
  start(): Promise<void>;
  /** Kills all agents, executors and tasks, and removes their data. Idempotent. */
  close(): Promise<void>;
}

/**
 * Starts a cluster and resolves when it accepts jobs and variables. It stops when it is closed or
 * when this process exits.
 *
 * @example
 * await using cluster = await startNomad({ size: 3 });
 * await (await cluster.leader()).kill();
 *
 * @throws Error With the end of an agent's log.
 */
export async function startNomad(options: NomadOptions = {}): Promise<Nomad> {
  const server = options.server ?? (await findServer(nomad));
  const workspace = await openWorkspace();
  try {
    return await startIn(workspace, server, options);
  } catch (error) {
    await workspace.close();
    throw error;
  }
}

async function startIn(
  workspace: Workspace,
  server: FoundServer,
  options: NomadOptions,
): Promise<Nomad> {
  const agents = await createAgents(workspace, server, options);
  const address = agents[0]?.address ?? "";
  const managementToken = options.acl === true ? randomUUID() : undefined;
  const request = nomadRequest(address, managementToken);
  const start = async (): Promise<void> => {
    for (const agent of agents) await agent.start();
    for (const agent of agents) await untilTrue(agents, "a leader", () => leaderOf(agent));
  };

  await start();
  if (managementToken !== undefined)
    await request("POST", "acl/bootstrap", { BootstrapSecret: managementToken });
  // A new leader creates the key that encrypts variables shortly after its election.
  await untilTrue(agents, "the keyring", async () => {
    const keys = await request<readonly unknown[]>("GET", "operator/keyring/keys");
    return keys.length > 0;
  });
  if (options.client === true) await untilTrue(agents, "the client", () => hasReadyNode(request));

  return {
    address,
    agents,
    managementToken,
    request,
    leader: () => until("a Nomad leader", () => findLeader(agents)),
    async stop() {
      for (const agent of agents) await agent.kill();
    },
    start,
    close: () => workspace.close(),
    [Symbol.asyncDispose]: () => workspace.close(),
  };
}

async function createAgents(
  workspace: Workspace,
  server: FoundServer,
  { size = 1, client = false, region = "global", acl = false, maxSourceSize }: NomadOptions,
): Promise<readonly NomadAgent[]> {
  const program = await installProgram(workspace, server.path);
  const [closedPort = 0] = await freePorts(1);
  const allPorts: AgentPorts[] = [];
  while (allPorts.length < size) {
    const [http = 0, rpc = 0, serf = 0] = await freePorts(3);
    allPorts.push({ http, rpc, serf });
  }
  return Promise.all(
    allPorts.map((ports, index) =>
      createAgent(workspace, program, {
        name: `agent${index}`,
        region,
        dataDirectory: join(workspace.directory, `agent${index}`),
        ports,
        serfPorts: allPorts.map(({ serf }) => serf),
        closedPort,
        hasClient: client && index === 0,
        hasAcl: acl,
        maxSourceSize,
      }),
    ),
  );
}

/**
 * Polls until the result is truthy. A rejection counts as "not yet". Fails at once if an agent has
 * exited.
 */
async function untilTrue(
  agents: readonly NomadAgent[],
  what: string,
  poll: () => Promise<unknown>,
): Promise<void> {
  const describe = (): string => `${what} of Nomad; its log: ${agents[0]?.endOfLog()}`;
  await until(describe, async () => {
    const exited = agents.find(({ running }) => !running);
    if (exited !== undefined) throw new Error(`a Nomad agent has exited: ${exited.endOfLog()}`);
    return (await poll().catch(() => false)) ? true : undefined;
  });
}

/** The RPC address of the leader according to this agent. */
function leaderOf(agent: NomadAgent): Promise<string> {
  return nomadRequest(agent.address)<string>("GET", "status/leader");
}

async function findLeader(agents: readonly NomadAgent[]): Promise<NomadAgent | undefined> {
  for (const agent of agents) {
    const leader = agent.running ? await leaderOf(agent).catch(() => "") : "";
    if (leader === agent.rpcAddress) return agent;
  }
  return undefined;
}

interface NodeStub {
  readonly Status: string;
  readonly Drivers: Readonly<Record<string, { readonly Healthy: boolean }>> | null;
}

async function hasReadyNode(request: NomadRequest): Promise<boolean> {
  const nodes = await request<readonly NodeStub[]>("GET", "nodes");
  return nodes.some(({ Status, Drivers }) => Status === "ready" && Drivers?.["raw_exec"]?.Healthy);
}
