/**
 * Keeps web pages away from the peer port of a member without `tls`. That port takes Raft messages
 * from any HTTP client, and does not check the host name. So a page whose own name resolves to
 * 127.0.0.1 (DNS rebinding) could pose as a peer. No browser accepts the certificate that etcd
 * makes for itself, so the peers of a new cluster on loopback use that.
 */

import type { MemberRecord } from "./member-file.ts";
import { isLoopback } from "./member-urls.ts";

type Peers = MemberRecord["peers"];

/** The flags with which a node joins a cluster, or sets the URLs of its peers by itself. */
const flagsThatFixPeers = /-initial-cluster-state=existing|-initial-cluster=|-peer-urls=/;

/** Whether the URLs in `peers` must reach etcd as they are. */
export function hasFixedPeers(flags: readonly string[]): boolean {
  // A flag's value may be the next argument.
  return flagsThatFixPeers.test(flags.join("="));
}

/** Every founder must come to the same URLs, so this depends on nothing but the peers. */
export function foundingPeers(peers: Peers): Peers {
  return areLocal(peers) ? withScheme(peers, "https") : peers;
}

export function areLocal(peers: Peers): boolean {
  return Object.values(peers).every((url) => isLoopback(new URL(url).hostname));
}

export function withScheme(peers: Peers, scheme: "http" | "https"): Peers {
  const entries = Object.entries(peers).map(([id, url]) => [id, url.replace(/^https?/, scheme)]);
  return Object.fromEntries(entries) as Peers;
}
