/** Finds unreachable peers, to explain why a member has no quorum. */

import { once } from "node:events";
import { connect } from "node:net";
import { endpointOf } from "./member-urls.ts";

/** The timeout of one connection attempt. */
const TIMEOUT_MS = 1_000;

/** Returns the peers that do not accept a TCP connection. */
export async function unreachablePeers(
  peers: Readonly<Record<string, string>>,
): Promise<readonly (readonly [id: string, url: string])[]> {
  const probes = Object.entries(peers).map(async (peer) => ({
    peer,
    isUp: await listens(peer[1]),
  }));
  return (await Promise.all(probes)).filter(({ isUp }) => !isUp).map(({ peer }) => peer);
}

async function listens(url: string): Promise<boolean> {
  const socket = connect(endpointOf(url));
  try {
    await once(socket, "connect", { signal: AbortSignal.timeout(TIMEOUT_MS) });
    return true;
  } catch {
    return false;
  } finally {
    socket.destroy();
  }
}
