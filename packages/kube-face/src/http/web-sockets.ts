/**
 * Watches over WebSockets, with one event in each message. The fabric8 client opens them that way.
 */

import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { type Duplex, Writable } from "node:stream";
import type { WebSocket, WebSocketServer } from "ws";
import type { ApiContext } from "./exchange.ts";
import { route } from "./route.ts";
import { sendHttp } from "./transport.ts";

/** Clients send only pings, and the frame that closes the connection. */
const maxPayload = 1_024;
/** The path may start with the server's secret. */
const watchUrl =
  /[?&]watch=(?!(?:false|0)(?:&|$))|^(?:\/\w+)?\/(?:api|apis\/[^/]+)\/[^/]+\/watch\//i;

let handshakes: Promise<WebSocketServer> | undefined;

/**
 * Only these requests count as upgrades. Java's HTTP client offers HTTP/2 with an `Upgrade` header
 * on ordinary requests, whose bodies the `upgrade` listener would not get.
 */
export function isWebSocketWatch({ method, url = "", headers }: IncomingMessage): boolean {
  return method === "GET" && headers.upgrade?.toLowerCase() === "websocket" && watchUrl.test(url);
}

/**
 * A response on the socket of an upgrade request, for a refusal. The socket closes after it.
 *
 * @param socket Node passes a plain stream instead if the request's body is incomplete.
 */
export function responseOn(request: IncomingMessage, socket: Duplex): ServerResponse {
  const response = new (process.getBuiltinModule("node:http").ServerResponse)(request);
  response.shouldKeepAlive = false;
  response.assignSocket(socket as Socket);
  response.once("finish", () => socket.end(() => socket.destroy()));
  return response;
}

/** @param head The bytes that followed the request. */
export async function serveWebSocket(
  context: ApiContext,
  request: IncomingMessage,
  socket: Duplex,
  head: Buffer,
): Promise<void> {
  const result = await route(context, request.url ?? "/", {
    method: "GET",
    header: (name) => request.headers[name]?.toString(),
    bytes: async () => new Uint8Array(),
  });
  const { body } = result;
  if (typeof body !== "function") return sendHttp(result, request, responseOn(request, socket));
  // The library is loaded on first use, to keep start-up short.
  handshakes ??= import("ws").then(
    (ws) => new ws.WebSocketServer({ noServer: true, clientTracking: false, maxPayload }),
  );
  (await handshakes).handleUpgrade(request, socket, head, (client) => body(messagesTo(client)));
}

function messagesTo(client: WebSocket): Writable {
  const output = new Writable({
    write: (event: Buffer, _, done) => client.send(event, { binary: false }, () => done()),
    final(done) {
      client.close(1_000);
      done();
    },
    destroy(_, done) {
      if (!this.writableFinished) client.terminate();
      done(null);
    },
  });
  client.on("close", () => output.destroy()).on("error", () => output.destroy());
  return output;
}
