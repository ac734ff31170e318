/**
 * Keeps a client's endpoints in step with the cluster's membership, and switches it back to the
 * local member once that recovers.
 */

import { setTimeout as sleep } from "node:timers/promises";
import type { EtcdClient } from "../etcd/etcd-client.ts";
import { memberListCall } from "../etcd/messages.ts";

/** The polling interval starts short and doubles up to the maximum. */
const FIRST_PAUSE_MS = 250;
const LONGEST_PAUSE_MS = 10_000;

/** Polls the member list until the signal aborts. A failed poll changes nothing. */
export async function followMembers(
  client: EtcdClient,
  clientUrl: string,
  signal: AbortSignal,
): Promise<void> {
  for (let pause = FIRST_PAUSE_MS; !signal.aborted; pause = Math.min(2 * pause, LONGEST_PAUSE_MS)) {
    try {
      client.setEndpoints([clientUrl, ...(await othersOf(client, clientUrl))]);
      await client.switchBackTo(clientUrl);
    } catch {}
    await sleep(pause, undefined, { signal, ref: false }).catch(() => {});
  }
}

/**
 * The client URLs of the other members. A member that has never started has none. A node with TLS
 * leaves out `http`, which a member may offer beside `https`.
 */
async function othersOf(client: EtcdClient, clientUrl: string): Promise<readonly string[]> {
  const { members } = await client.retryingCall(memberListCall, {});
  const urls = members.flatMap(({ clientUrls }) => clientUrls);
  const scheme = clientUrl.startsWith("https:") ? /^https:/ : /^https?:/;
  return urls.filter((url) => url !== clientUrl && scheme.test(url));
}
