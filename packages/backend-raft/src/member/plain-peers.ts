/** Notices that a new member can never join, because it uses `https` and its peers do not. */

import { once } from "node:events";
import { connect } from "node:tls";
import { BackendError } from "@engenho/sdk";
import type { MemberRecord } from "./member-file.ts";
import { endpointOf } from "./member-urls.ts";

/** The timeout of one handshake. */
const TIMEOUT_MS = 1_000;

/** OpenSSL's codes for an answer that is not TLS. */
const notTls = new Set(["ERR_SSL_WRONG_VERSION_NUMBER", "ERR_SSL_PACKET_LENGTH_TOO_LONG"]);

/** @throws BackendError `conflict` if a peer answers in plain text where TLS is expected. */
export async function refusePlainPeers(record: MemberRecord): Promise<void> {
  if (record.selfSigned !== true || record.joined) return;
  const { [record.nodeId]: _, ...others } = record.peers;
  for (const [id, url] of Object.entries(others)) {
    if (!(await answersInPlainText(url))) continue;
    const problem = `peer ${id} uses http, as in a cluster from 0.11.0 or earlier, but node ${record.nodeId} has started with https`;
    const advice = `if this node has never opened the store, start it with an empty logDir, http:// in peers, and flags: ["--initial-cluster-state=existing"]`;
    throw new BackendError("conflict", `${problem}: ${advice}`, { outcome: "none" });
  }
}

async function answersInPlainText(url: string): Promise<boolean> {
  // Nothing is sent after the handshake, so the certificate does not matter.
  const socket = connect({ ...endpointOf(url), rejectUnauthorized: false });
  try {
    await once(socket, "secureConnect", { signal: AbortSignal.timeout(TIMEOUT_MS) });
    return false;
  } catch (error) {
    return notTls.has((error as NodeJS.ErrnoException).code ?? "");
  } finally {
    socket.destroy();
  }
}
