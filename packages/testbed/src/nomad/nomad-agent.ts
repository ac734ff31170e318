/** One Nomad agent: a real process that tests can kill and restart. */

import { chmod, chown, copyFile, link, mkdir, realpath, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { ProcessUser, ServerProcess } from "../run/server-process.ts";
import type { Workspace } from "../run/workspace.ts";
import { agentConfig, type AgentPlan } from "./agent-config.ts";

/** A Nomad server, which may also be a client. */
export interface NomadAgent {
  /** The URL of its HTTP API: `http://127.0.0.1:20000`. */
  readonly address: string;
  /** Its RPC address, by which Nomad names the leader. */
  readonly rpcAddress: string;
  /** Whether its process exists. */
  readonly running: boolean;
  /** Starts the process, with the data of earlier runs. Does not wait for a leader. */
  start(): Promise<void>;
  /** Kills the process with SIGKILL. Its tasks keep running until the cluster is closed. */
  kill(): Promise<void>;
  /** The last lines of its log, for error messages. */
  endOfLog(): string;
}

/**
 * A client agent that runs as root would create control groups on the host, so root runs agents as
 * `nobody`.
 */
const user: ProcessUser | undefined =
  process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : undefined;

/**
 * Links or copies the executable into the workspace, because `nobody` may not be able to read the
 * cache. Returns its new path.
 */
export async function installProgram(workspace: Workspace, path: string): Promise<string> {
  if (user === undefined) return path;
  const program = join(workspace.directory, "nomad");
  await link(await realpath(path), program).catch(() => copyFile(path, program));
  await chmod(workspace.directory, 0o711);
  return program;
}

/** Writes the agent's configuration and creates its data directory. Does not start it. */
export async function createAgent(
  workspace: Workspace,
  program: string,
  plan: AgentPlan,
): Promise<NomadAgent> {
  const configFile = join(workspace.directory, `${plan.name}.hcl`);
  await writeFile(configFile, agentConfig(plan));
  await mkdir(plan.dataDirectory);
  if (user !== undefined) {
    await chown(configFile, user.uid, user.gid);
    await chown(plan.dataDirectory, user.uid, user.gid);
  }
  // The agent must not inherit NOMAD_*, CONSUL_*, VAULT_* or proxy variables, which could point it
  // at real systems.
  const { PATH, GOGC, GOMAXPROCS } = process.env;
  const home = plan.dataDirectory;
  const environment = { PATH, GOGC, GOMAXPROCS, HOME: home, TMPDIR: home };
  let agent: ServerProcess | undefined;
  return {
    address: `http://127.0.0.1:${plan.ports.http}`,
    rpcAddress: `127.0.0.1:${plan.ports.rpc}`,
    get running() {
      return agent?.running ?? false;
    },
    async start() {
      if (agent?.running === true) return;
      const args = ["agent", `-config=${configFile}`];
      agent = await workspace.start(plan.name, program, args, { environment, user });
    },
    async kill() {
      agent?.signal("SIGKILL");
      await agent?.ended;
    },
    endOfLog: () => workspace.endOfLog(plan.name),
  };
}
