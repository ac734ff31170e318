/** Keeps the check of a connection's owner from costing a client its response. */

import type { Server } from "node:http";

/**
 * Lets the server answer a client that has ended its side of the connection, as `nc -N` does. Node
 * would drop every response that is not ready by then, and has no documented option for this.
 */
export function allowHalfOpen(server: Server): Server {
  return Object.assign(server, { httpAllowHalfOpen: true });
}
