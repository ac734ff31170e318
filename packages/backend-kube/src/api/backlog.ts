/** Tells a response that waits behind other data from one that the server does not send. */

import type { Http2Session } from "node:http2";

/** The unanswered ping of each connection. Requests share it, because Node allows only ten. */
const pings = new WeakMap<Http2Session, symbol>();

/**
 * Returns a function that says whether data has arrived since its last call, but not the answer to
 * a ping from then. Data alone would not do, because a busy watch could hide a request that hangs.
 */
export function backlogCheck(session: Http2Session | undefined): () => boolean {
  let awaited: symbol | undefined;
  let bytesBefore = Infinity;
  return () => {
    if (session === undefined || session.destroyed) return false;
    const { bytesRead } = session.socket;
    const hasBacklog = bytesRead > bytesBefore && pings.get(session) === awaited;
    bytesBefore = bytesRead;
    awaited = pings.get(session) ?? sendPing(session);
    return hasBacklog;
  };
}

function sendPing(session: Http2Session): symbol {
  const ping = Symbol("ping");
  pings.set(session, ping);
  session.ping(() => pings.delete(session));
  return ping;
}
