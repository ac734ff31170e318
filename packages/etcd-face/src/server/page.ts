/** Sends plain HTTP responses, over either version of HTTP. */

import type { Server } from "node:http";
import type { IncomingHttpHeaders, ServerHttp2Stream } from "node:http2";
import type { BackendError } from "@engenho/sdk";
import { allowHalfOpen } from "@engenho/sdk/internal";

/** A plain HTTP response. */
export interface Page {
  readonly code: number;
  readonly contentType: string;
  readonly body: string | Uint8Array;
}

export interface PageRequest {
  readonly path: string;
  readonly query: URLSearchParams;
  /** The `Host` header, or `:authority`. */
  readonly host: string;
}

export type PageHandler = (request: PageRequest) => Promise<Page>;

export function jsonPage(code: number, content: object): Page {
  return { code, contentType: "application/json", body: JSON.stringify(content) };
}

/** The `engenho` command turns this page into the same error. */
export function errorPage(status: number, { code, reason }: BackendError): Page {
  return jsonPage(status, { message: reason, details: { storeCode: code } });
}

/** A server that does not listen, and is given its connections. */
export function http1PageServer(onPage: PageHandler): Server {
  // An import of node:http would also load Node's WebSocket client, which takes 10 MB.
  const server = process.getBuiltinModule("node:http").createServer((request, response) => {
    onPage(pageRequest(request.url, request.headers.host))
      .then(({ code, contentType, body }) =>
        response.writeHead(code, { "content-type": contentType, connection: "close" }).end(body),
      )
      .catch(() => response.destroy());
  });
  // The listener accepts sockets that close at the client's end, which HTTP/2 needs.
  return allowHalfOpen(server).on("connection", (socket) => (socket.allowHalfOpen = true));
}

export function sendHttp2Page(
  stream: ServerHttp2Stream,
  headers: IncomingHttpHeaders,
  onPage: PageHandler,
): void {
  onPage(pageRequest(headers[":path"], headers[":authority"]))
    .then(({ code, contentType, body }) => {
      if (stream.destroyed || stream.closed) return;
      stream.respond({ ":status": code, "content-type": contentType });
      if (stream.writable) stream.end(body);
    })
    .catch(() => stream.destroy());
}

function pageRequest(url = "", host = ""): PageRequest {
  const [path = "", search] = url.split("?", 2);
  return { path, query: new URLSearchParams(search), host };
}
