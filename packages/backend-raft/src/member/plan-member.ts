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
import { checkNodeId, checkUrl, defaultClientUrl, type UrlPolicy } from "./member-urls.ts";
import { withSchemeOfLog } from "./restored-scheme.ts";
import { foundingPeers, hasFixedPeers, withScheme } from "./self-signed-peers.ts";

/** The validated options of this node. */
export interface MemberSettings {
  readonly nodeId: string;
  readonly peers: Readonly<Record<string, string>> | undefined;
  readonly clientUrl: string | undefined;
  /** For the URLs that come from `member.json`. */
  readonly policy: UrlPolicy;
  readonly flags: readonly string[];
}

/** @throws TypeError for invalid or insecure options. */
export function checkMemberOptions(options: RaftMemberOptions): MemberSettings {
  const { nodeId, peers, clientUrl, tls, insecure, flags = [] } = options;
  const policy = { hasTls: tls !== undefined, insecure: isSwitchedOn(insecure) };
  const id = checkNodeId(nodeId);
  if (peers !== undefined && !Object.hasOwn(peers, id))
    throw new TypeError(`peers must include this node: ${id}`);
  const settings = {
    nodeId: id,
    // `etcdctl member add` prints self-signed URLs. A founder may not give them: see `firstStart`.
    peers: peers && checkPeerUrls(peers, { ...policy, allowsSelfSigned: true }),
    clientUrl: clientUrl === undefined ? undefined : checkUrl("clientUrl", clientUrl, policy),
    policy,
    flags,
  };
  // etcd cannot tell who owns a connection, and `auth` does not guard the port for its peers.
  if (policy.hasTls || policy.insecure || isSwitchedOn(options.allowLocalUsers)) return settings;
  throw new TypeError(
    'without `tls`, every user of this machine can read and change the member\'s keys: use https with `tls`, or set `allowLocalUsers: true`; see "Members on one machine" in docs/backends/etcd.md',
  );
}

function checkPeerUrls(peers: MemberRecord["peers"], policy: UrlPolicy): MemberRecord["peers"] {
  const checked = Object.entries(peers).map(
    ([peer, url]) => [checkNodeId(peer), checkUrl(`the URL of peer ${peer}`, url, policy)] as const,
  );
  return Object.fromEntries(checked);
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
  const record = await recordFor(logDir, settings);
  return settings.policy.hasTls ? record : await withSchemeOfLog(dataDirectory(logDir), record);
}

async function recordFor(logDir: string, settings: MemberSettings): Promise<MemberRecord> {
  const { nodeId, peers, clientUrl, policy } = settings;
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
    const allowsSelfSigned = known.selfSigned === true;
    if (!known.joined && peers !== undefined) {
      if (!allowsSelfSigned) checkPeers(logDir, known.peers, peers);
      else checkPeers(logDir, withScheme(known.peers, "http"), withScheme(peers, "http"));
    }
    checkPeerUrls(known.peers, { ...policy, allowsSelfSigned });
    return { ...known, clientUrl: checkUrl("clientUrl", clientUrl ?? known.clientUrl, policy) };
  }
  if (peers === undefined)
    throw new TypeError(`peers is required on the first start: ${logDir} has no cluster yet`);
  // A log without `member.json` comes from `etcdutl snapshot restore`, and has its URLs already.
  return firstStart(settings, peers, !hasLog && !hasFixedPeers(settings.flags));
}

/** @throws TypeError if a founder has `https` peers, but no `tls` for its clients. */
function firstStart(
  { nodeId, clientUrl, policy }: MemberSettings,
  given: MemberRecord["peers"],
  isFounder: boolean,
): MemberRecord {
  const peers = isFounder ? foundingPeers(checkPeerUrls(given, policy)) : given;
  const selfSigned = !policy.hasTls && Object.values(peers).some((url) => url.startsWith("https:"));
  const ownUrl = (selfSigned ? withScheme(peers, "http") : peers)[nodeId] ?? "";
  return {
    nodeId,
    peers,
    clientUrl: clientUrl ?? defaultClientUrl(ownUrl),
    ...(selfSigned && { selfSigned }),
    joined: false,
  };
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
