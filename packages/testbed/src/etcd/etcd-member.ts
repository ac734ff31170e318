/** One member of an etcd cluster: a real process that tests start, kill and pause. */

import { join } from "node:path";
import type { ServerProcess } from "../run/server-process.ts";
import { until } from "../run/until.ts";
import type { Workspace } from "../run/workspace.ts";

/** A member's addresses and command line, as the cluster assigns them. */
export interface MemberPlan {
  /** Its name in the cluster: `m0`. */
  readonly name: string;
  /** `http://127.0.0.1:20000` */
  readonly clientUrl: string;
  /** The URL at which the other members reach it. */
  readonly peerUrl: string;
  /** The command prefix that runs it in its network namespace, if it has one. */
  readonly prefix: readonly string[];
  /** The program and the arguments that all members share. */
  readonly command: readonly string[];
}

/** The response of etcd's status endpoint. */
interface MemberStatus {
  readonly header: { readonly member_id: string };
  readonly leader?: string;
  readonly raftTerm?: string;
}

/** A member. */
export interface EtcdMember {
  /** Its name in the cluster: `m0`. */
  readonly name: string;
  /** Where clients reach it: `http://127.0.0.1:20000`. */
  readonly endpoint: string;
  /** Its data directory. Copy it only while the member is stopped. */
  readonly dataDirectory: string;
  /** Whether its process exists. True while it is paused. */
  readonly running: boolean;
  /** Starts or restarts it with its existing data. Resolves when the process exists. */
  start(): Promise<void>;
  /** Kills it, by default with SIGKILL, and resolves when it has exited. */
  kill(signal?: "SIGKILL" | "SIGTERM"): Promise<void>;
  /** Pauses it with SIGSTOP. Its connections stay open, but it does not respond. */
  pause(): void;
  /** Resumes it with SIGCONT. */
  resume(): void;
  /**
   * The problem that `/health` reports, such as no leader or an alarm, or a connection error.
   * Undefined if it is healthy.
   */
  trouble(): Promise<string | undefined>;
  /** Its Raft term if it claims to be the leader. Undefined if it does not, or does not respond. */
  leadsInTerm(): Promise<number | undefined>;
  /** The last lines of its log, for error messages. */
  endOfLog(): string;
}

/** The timeout of one request. */
const ANSWER_TIMEOUT_MS = 2_000;

/** Creates a member without starting it. */
export function createMember(workspace: Workspace, plan: MemberPlan): EtcdMember {
  const { name, clientUrl, peerUrl, prefix, command } = plan;
  const dataDirectory = join(workspace.directory, name);
  const [file, ...args] = [
    ...prefix,
    ...command,
    `--name=${name}`,
    `--data-dir=${dataDirectory}`,
    `--listen-client-urls=${clientUrl}`,
    `--advertise-client-urls=${clientUrl}`,
    `--listen-peer-urls=${peerUrl}`,
    `--initial-advertise-peer-urls=${peerUrl}`,
  ];
  let process: ServerProcess | undefined;
  const request = async (path: string, init: RequestInit = {}): Promise<Response> => {
    const signal = AbortSignal.timeout(ANSWER_TIMEOUT_MS);
    return fetch(`${clientUrl}${path}`, { ...init, signal });
  };
  return {
    name,
    endpoint: clientUrl,
    dataDirectory,
    get running() {
      return process?.running ?? false;
    },
    async start() {
      if (process?.running === true) return;
      process = await workspace.start(name, file, args);
    },
    async kill(signal = "SIGKILL") {
      process?.signal(signal);
      await process?.ended;
    },
    pause: () => process?.signal("SIGSTOP"),
    resume: () => process?.signal("SIGCONT"),
    async trouble() {
      try {
        const response = await request("/health");
        return response.ok ? undefined : (await response.text()).trim();
      } catch (error) {
        const { message, cause } = error as Error;
        return cause instanceof Error ? `${message} (${cause.message})` : message;
      }
    },
    async leadsInTerm() {
      const post = { method: "POST", body: "{}" };
      const response = await request("/v3/maintenance/status", post).catch(() => undefined);
      if (response?.ok !== true) return undefined;
      const { header, leader, raftTerm } = (await response.json()) as MemberStatus;
      return leader === header.member_id ? Number(raftTerm) : undefined;
    },
    endOfLog: () => workspace.endOfLog(name),
  };
}

/**
 * Waits until all members are healthy. Throws an Error with a member's log after the timeout, or at
 * once if it has exited.
 */
export async function untilHealthy(members: readonly EtcdMember[]): Promise<void> {
  let troubles: readonly string[] = [];
  const what = (): string => ["etcd to be healthy", ...troubles].join("; ");
  await until(what, async () => {
    const ended = members.find(({ running }) => !running);
    if (ended !== undefined) throw new Error(`${ended.name} has ended: ${ended.endOfLog()}`);
    const all = await Promise.all(
      members.map(async (member) => ({ member, trouble: await member.trouble() })),
    );
    troubles = all.flatMap(({ member, trouble }) =>
      trouble === undefined ? [] : [`${member.name}: ${trouble}; its log: ${member.endOfLog()}`],
    );
    return troubles.length === 0 ? true : undefined;
  });
}
