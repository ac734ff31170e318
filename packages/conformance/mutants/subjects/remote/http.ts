/** Connections to the server over HTTP, so that a relay can answer them with an error. */

import { once } from "node:events";
import { Agent, createServer, type IncomingMessage, request as send } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { deserialize, serialize } from "node:v8";
import { BackendError, type TcpEndpoint } from "@engenho/sdk";
import {
  answer,
  type Connection,
  connectionLost,
  Pending,
  type Reply,
  type Request,
} from "./connection.ts";
import type { Server } from "./server.ts";

/** A response with another status than 200. A proxy may have forwarded the request. */
export class StatusError extends BackendError {
  constructor(status: number | undefined) {
    super("unavailable", `the server answered with status ${status}`, { outcome: "unknown" });
  }
}

export function connectOverHttp({ host, port }: TcpEndpoint): Connection {
  const pending = new Pending();
  const agent = new Agent({ keepAlive: true });
  pending.closed.signal.addEventListener("abort", () => agent.destroy());
  const exchange = async (request: Request): Promise<void> => {
    // Object stores list and read with GET.
    const method = request.name === "range" ? "GET" : "POST";
    const bytes = serialize(request);
    const headers = { "content-length": bytes.length };
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      send({ host, port, agent, method, headers }, resolve).on("error", reject).end(bytes);
    });
    const body = await buffer(response);
    if (response.statusCode === 200) pending.resolve(deserialize(body) as Reply);
    else pending.reject(request.id, new StatusError(response.statusCode));
  };
  return pending.connection((request) => {
    exchange(request).catch(() => pending.reject(request.id, connectionLost()));
  });
}

/** Accepts requests on loopback. They have no session, and so can hold no lock. */
export async function listenForHttp(server: Server): Promise<TcpEndpoint> {
  const api = server.session(new AbortController().signal);
  const listener = createServer({ keepAliveTimeout: 0 }, (request, response) => {
    buffer(request)
      .then((body) => answer(api, deserialize(body) as Request))
      .then((reply) => response.end(serialize(reply)))
      .catch(() => response.destroy());
  });
  listener.on("connection", (socket) => socket.unref());
  await once(listener.listen(0, "127.0.0.1").unref(), "listening");
  return { host: "127.0.0.1", port: (listener.address() as AddressInfo).port };
}
