/** Waits for a newly started member to join a quorum. */

import { BackendError } from "@engenho/sdk";
import { EtcdClient, type EtcdClientOptions } from "../etcd/etcd-client.ts";
import { etcdError, isUnreachable } from "../etcd/etcd-error.ts";
import { memberListCall } from "../etcd/messages.ts";
import type { MemberRecord } from "./member-file.ts";
import type { Member } from "./member.ts";
import { refusePlainPeers } from "./plain-peers.ts";
import { unreachablePeers } from "./unreachable-peers.ts";

/** Give up on a member that exits this many times in a row before it is ready. */
const MAX_EXITS = 5;
/** The timeout of one readiness check, in milliseconds. */
const CHECK_TIMEOUT_MS = 1_000;

/**
 * Resolves when the member is part of a quorum.
 *
 * @throws BackendError `unavailable` if it is not ready in time, keeps exiting, or another etcd is
 *   using its address; `conflict` if its peers use another scheme; `permission_denied`.
 */
export async function awaitMember(
  member: Member,
  record: MemberRecord,
  options: Pick<EtcdClientOptions, "tls" | "auth"> & { readonly startTimeoutMs: number },
): Promise<void> {
  const { clientUrl } = member.status;
  const client = new EtcdClient({
    ...options,
    endpoints: [clientUrl],
    timeoutMs: CHECK_TIMEOUT_MS,
  });
  const deadline = performance.now() + options.startTimeoutMs;
  try {
    for (;;) {
      try {
        return await checkReady(client, member);
      } catch (error) {
        const failure = BackendError.from(etcdError(error));
        const mayPass =
          failure.retryable && member.consecutiveExits < MAX_EXITS && !member.hasFatalError;
        await refusePlainPeers(record);
        if (!mayPass || performance.now() > deadline)
          throw await describe(failure, member, record.peers);
      }
    }
  } finally {
    await client.close();
  }
}

/**
 * A linearizable member list needs a quorum, and its header identifies the member that responded.
 */
async function checkReady(client: EtcdClient, member: Member): Promise<void> {
  const { nodeId, clientUrl } = member.status;
  const { header, members } = await client.retryingCall(memberListCall, { linearizable: true });
  if (members.find(({ id }) => id === header?.memberId)?.name === nodeId) return;
  const reason = `another etcd is listening at ${clientUrl}; stop it or change clientUrl`;
  throw new BackendError("unavailable", reason, { outcome: "none" });
}

/** Explains why the member is not ready, from its exits, its log and its peers. */
async function describe(
  failure: BackendError,
  member: Member,
  peers: Readonly<Record<string, string>>,
): Promise<unknown> {
  if (!failure.retryable) return failure;
  const retryable = !member.hasFatalError;
  const why = member.exitSummary ?? (await whyNotYet(failure, member, peers));
  return new BackendError("unavailable", why, { outcome: "none", retryable, cause: failure });
}

async function whyNotYet(
  failure: BackendError,
  member: Member,
  peers: Readonly<Record<string, string>>,
): Promise<string> {
  const { nodeId, logFile } = member.status;
  const { [nodeId]: _, ...others } = peers;
  const unreachable = await unreachablePeers(others);
  const where = unreachable.map(([id, url]) => `peer ${id} (${url})`).join(", ");
  // etcd serves clients only once it has a quorum, so an unreachable member adds nothing if peers
  // are missing.
  const reasons = [
    ...(where === "" ? [] : [`cannot connect to ${where}`]),
    ...(isUnreachable(failure.cause) && where !== "" ? [] : [failure.reason]),
  ];
  const loggedError = await member.loggedError();
  const said = loggedError === undefined ? "" : `, which says: ${loggedError}`;
  return `node ${nodeId} has not joined a quorum (${reasons.join("; ")}); its log is ${logFile}${said}`;
}
