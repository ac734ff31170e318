/**
 * Decides how a node starts: from its options the first time, and from its log directory
 * afterwards.
 */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { BackendError } from "@engenho/sdk";
import { isSwitchedOn } from "@engenho/sdk/internal";
import type { RaftMemberOptions } from "../raft-options.ts";
import { type MemberRecord, readMember } from "./member-file.ts";
import { checkNodeId, checkUrl, defaultClientUrl } from "./member-urls.ts";

/** The validated options of this node. */
export interface MemberSettings {
  readonly nodeId: string;
  readonly peers: Readonly<Record<string, string>> | undefined;
  readonly clientUrl: string | undefined;
  /** Validates a URL that comes from `member.json` against the current options. */
  readonly check: (name: string, url: string) => string;
}

/** @throws TypeError for invalid or insecure options. */
export function checkMemberOptions(options: RaftMemberOptions): MemberSettings {
  const { nodeId, peers, clientUrl, tls, insecure } = options;
  const policy = { hasTls: tls !== undefined, insecure: isSwitchedOn(insecure) };
  const check = (name: string, url: string): string => checkUrl(name, url, policy);
  const id = checkNodeId(nodeId);
  if (peers !== undefined && !Object.hasOwn(peers, id))
    throw new TypeError(`peers must include this node: ${id}`);
  const checked = Object.entries(peers ?? {}).map(
    ([peer, url]) => [checkNodeId(peer), check(`the URL of peer ${peer}`, url)] as const,
  );
  return {
    nodeId: id,
    peers: peers && Object.fromEntries(checked),
    clientUrl: clientUrl === undefined ? undefined : check("clientUrl", clientUrl),
    check,
  };
}

/** Where etcd keeps its data. */
export function dataDirectory(logDir: string): string {
  return join(logDir, "etcd");
}

/**
 * Returns the configuration to start with.
 *
 * @throws BackendError `conflict` if the directory belongs to another node or to an unfinished
 *   first start with other peers; `corrupt` if its Raft log is missing.
 * @throws TypeError if a first start has no peers, or the options do not fit the stored URLs.
 */
export async function planMember(logDir: string, settings: MemberSettings): Promise<MemberRecord> {
  const { nodeId, peers, clientUrl, check } = settings;
  const known = await readMember(logDir);
  if (known !== undefined && known.nodeId !== nodeId)
    throw new BackendError("conflict", `${logDir} is the log directory of node ${known.nodeId}`);
  const hasLog = existsSync(join(dataDirectory(logDir), "member", "wal"));
  if (known?.joined === true && !hasLog) {
    const advice = "remove the member from the cluster, then add it again with an empty logDir";
    throw new BackendError(
      "corrupt",
      `${logDir} has lost the Raft log of node ${nodeId}: ${advice}`,
    );
  }
  if (known !== undefined && hasLog) {
    if (!known.joined && peers !== undefined) checkPeers(logDir, known.peers, peers);
    for (const [peer, url] of Object.entries(known.peers)) check(`the URL of peer ${peer}`, url);
    return { ...known, clientUrl: check("clientUrl", clientUrl ?? known.clientUrl) };
  }
  if (peers === undefined)
    throw new TypeError(`peers is required on the first start: ${logDir} has no cluster yet`);
  const own = clientUrl ?? defaultClientUrl(peers[nodeId] ?? "");
  return { nodeId, peers, clientUrl: own, joined: false };
}

/**
 * etcd derives the cluster id from the founding peers, so with different ones this node would never
 * find the others. We still must not delete its data: `joined` is recorded only after the node
 * joins a quorum, so a node that crashed in between may have voted and acknowledged writes.
 */
function checkPeers(
  logDir: string,
  known: MemberRecord["peers"],
  requested: MemberRecord["peers"],
): void {
  const theirs = describePeers(known);
  const ours = describePeers(requested);
  if (theirs === ours) return;
  const reason = `${logDir} was initialised with peers ${theirs}, but peers is now ${ours}`;
  const advice = `use the original peers, or, if no node ever opened a store with them, remove ${dataDirectory(logDir)} to start again with the new ones`;
  throw new BackendError("conflict", `${reason}: ${advice}`, { outcome: "none" });
}

function describePeers(peers: MemberRecord["peers"]): string {
  const sorted = Object.entries(peers).toSorted(([one], [other]) => (one < other ? -1 : 1));
  return `{ ${sorted.map(([id, url]) => `${id}: ${url}`).join(", ")} }`;
}
