/**
 * Simulated hosts in network namespaces, for partition tests. Each host has two links: one to the
 * clients, which include this process, and one to the other hosts. The namespaces belong to
 * processes of a workspace, and disappear with them.
 *
 * The addresses are in 198.18.0.0/15, which RFC 2544 reserves for network tests.
 */

import { randomInt } from "node:crypto";
import { mustRun, runProgram } from "../servers/run-program.ts";
import { until } from "./until.ts";
import type { Workspace } from "./workspace.ts";

/** One host. */
interface Host {
  /** The address at which this process and other clients reach it. */
  readonly clientAddress: string;
  /** The address at which the other hosts reach it. */
  readonly peerAddress: string;
  /**
   * Put this before a command to run it on this host. The command replaces the wrapper, so it keeps
   * the process ID.
   */
  readonly prefix: readonly string[];
}

/** A set of hosts, which are all connected at first. */
export interface Network {
  readonly hosts: readonly Host[];
  /**
   * Splits the hosts, given by index, into groups that cannot reach each other. A host that is in
   * no group is isolated. Clients can still reach every host.
   */
  partition(groups: readonly (readonly number[])[]): Promise<void>;
  /** Reconnects all hosts. */
  heal(): Promise<void>;
  /** Disconnects or reconnects a host's link to its clients. */
  setClientCable(host: number, connected: boolean): Promise<void>;
  /**
   * Removes this process's interface now. The kernel would only do so some time after the hosts
   * have exited. Idempotent.
   */
  close(): Promise<void>;
}

/**
 * Returns the reason why network namespaces cannot be used on this machine, or undefined if they
 * can.
 */
export async function networkProblem(): Promise<string | undefined> {
  const probe =
    "ip link add engenho0 type veth peer name engenho1 && ip link add engenho2 type bridge";
  const { code, complaint } = await runProgram("unshare", ["--net", "sh", "-c", probe]);
  if (code === 0) return undefined;
  return `network namespaces need root and iproute2: ${complaint.trim()}`;
}

/** Creates `count` hosts. Throws an Error with the system's message if that is not permitted. */
export async function openNetwork(workspace: Workspace, count: number): Promise<Network> {
  const hub = await openNamespace(workspace, "hub");
  const peers = Array.from({ length: count }, (_, index) => `group${index}`);
  for (const bridge of ["clients", ...peers]) {
    await inside(hub, ["link", "add", bridge, "type", "bridge"]);
    await inside(hub, ["link", "set", bridge, "up"]);
  }
  const { subnet, cable } = await freeSubnet();
  await plug({ to: hub, port: "tests", bridge: "clients", cable, address: `${subnet}.254/24` });
  const hosts: Host[] = [];
  for (let index = 0; index < count; index++) {
    const host = await openNamespace(workspace, `host${index}`);
    const clientAddress = `${subnet}.${index + 1}`;
    const peerAddress = `198.19.0.${index + 1}`;
    const port = { from: host, to: hub };
    await plug({
      ...port,
      cable: "clients",
      port: `client${index}`,
      bridge: "clients",
      address: `${clientAddress}/24`,
    });
    await plug({
      ...port,
      cable: "peers",
      port: `peer${index}`,
      bridge: "group0",
      address: `${peerAddress}/24`,
    });
    const prefix = ["nsenter", `--net=/proc/${host}/ns/net`, "--"];
    hosts.push({ clientAddress, peerAddress, prefix });
  }
  const partition: Network["partition"] = async (groups) => {
    for (let index = 0; index < count; index++) {
      const group = groups.findIndex((members) => members.includes(index));
      const to = group === -1 ? ["nomaster"] : ["master", `group${group}`];
      await inside(hub, ["link", "set", `peer${index}`, ...to]);
    }
  };
  return {
    hosts,
    partition,
    heal: () => partition([hosts.map((_, index) => index)]),
    setClientCable: (index, connected) =>
      inside(hub, ["link", "set", `client${index}`, connected ? "up" : "down"]),
    close: async () => void (await runProgram("ip", ["link", "delete", cable])),
  };
}

/**
 * A namespace exists only while it has a process. Starts such a process, and returns its ID, which
 * identifies the namespace.
 */
async function openNamespace(workspace: Workspace, name: string): Promise<number> {
  const holder = await workspace.start(name, "unshare", ["--net", "sleep", "infinity"]);
  await until(`the namespace ${name}`, async () => {
    if (!holder.running) throw new Error(`no network namespace: ${workspace.endOfLog(name)}`);
    const own = await mustRun("readlink", ["/proc/self/ns/net"]);
    return (await mustRun("readlink", [`/proc/${holder.pid}/ns/net`])) === own ? undefined : true;
  });
  await inside(holder.pid, ["link", "set", "lo", "up"]);
  return holder.pid;
}

/**
 * A veth pair. One end has an address in the namespace `from` (default: this process's), and the
 * other is a port of a bridge.
 */
interface Cable {
  readonly from?: number;
  readonly cable: string;
  readonly address: string;
  readonly to: number;
  readonly port: string;
  readonly bridge: string;
}

async function plug({ from, cable, address, to, port, bridge }: Cable): Promise<void> {
  const end = (args: readonly string[]) => (from === undefined ? ip(args) : inside(from, args));
  await end(["link", "add", cable, "type", "veth", "peer", "name", port, "netns", String(to)]);
  await inside(to, ["link", "set", port, "master", bridge, "up"]);
  await end(["address", "add", address, "dev", cable]);
  await end(["link", "set", cable, "up"]);
}

/**
 * Returns a subnet that no interface of this machine uses, and a name for this process's interface
 * in it.
 */
async function freeSubnet(): Promise<{ readonly subnet: string; readonly cable: string }> {
  const taken = await mustRun("ip", ["-oneline", "address"]);
  return until("a free subnet", async () => {
    const third = randomInt(256);
    const subnet = `198.18.${third}`;
    return taken.includes(` ${subnet}.`) ? undefined : { subnet, cable: `engenho${third}` };
  });
}

async function ip(args: readonly string[]): Promise<void> {
  await mustRun("ip", args);
}

async function inside(namespace: number, args: readonly string[]): Promise<void> {
  await mustRun("nsenter", [`--net=/proc/${namespace}/ns/net`, "--", "ip", ...args]);
}
