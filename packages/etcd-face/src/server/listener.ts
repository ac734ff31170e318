/** One port for gRPC over HTTP/2, and for health checks and metrics over either version of HTTP. */

import { createServer as createHttp2Server, type ServerHttp2Stream } from "node:http2";
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { createServer as createTlsServer, type TLSSocket } from "node:tls";
import { listenError } from "@engenho/sdk/internal";
import type { EtcdFaceTls } from "../etcd-face-options.ts";
import { streamWindowBytes } from "./grpc-calls.ts";

/** A plain HTTP response. */
export interface Page {
  readonly code: number;
  readonly contentType: string;
  readonly body: string | Uint8Array;
}

export interface Handlers {
  readonly onCall: (stream: ServerHttp2Stream, path: string) => void;
  /** Returns undefined for an unknown path. */
  readonly onPage: (path: string, host: string) => Promise<Page> | undefined;
}

/** kube-apiserver opens a connection for each resource, including each custom one. */
const maxConnections = 8_192;

/** The first byte of HTTP/2's connection preface. */
const prefaceStart = "P".charCodeAt(0);

const http2Options = {
  // By default a connection with 10 MB of unread data refuses new calls, and one is closed after
  // 1,000 cancelled calls. kube-apiserver does both. The face limits memory across connections.
  maxSessionMemory: 2 ** 14,
  streamResetBurst: 1e9,
  streamResetRate: 1e9,
  settings: {
    initialWindowSize: streamWindowBytes,
    maxConcurrentStreams: 1_024,
    maxHeaderListSize: 16_384,
  },
};

const notFound: Page = {
  code: 404,
  contentType: "text/plain; charset=utf-8",
  body: "This port speaks etcd's gRPC protocol: give it to kube-apiserver as --etcd-servers.\n",
};

function ignore(): void {}

/** Accepts connections at once, and answers them after {@link serve}. */
export class Listener {
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();
  readonly #dispatch = Promise.withResolvers<(socket: Socket, isHttp2: boolean) => void>();

  /** @param warn Receives the reason for each client whose certificate is refused. */
  constructor(tls: EtcdFaceTls | undefined, warn: (line: string) => void) {
    this.#server = tls === undefined ? this.#plainServer() : this.#tlsServer(tls, warn);
    this.#server.maxConnections = maxConnections;
    this.#server.on("connection", (socket: Socket) => {
      this.#sockets.add(socket);
      socket.on("error", ignore).once("close", () => this.#sockets.delete(socket));
    });
  }

  /** Resolves to the port. @throws BackendError `conflict`, `permission_denied`, `unavailable`. */
  listen(port: number, host: string): Promise<number> {
    return new Promise((resolve, reject) => {
      // A later error, such as a lack of file descriptors, affects only one connection.
      this.#server.on("error", (error) => reject(listenError(error, port, host)));
      this.#server.listen(port, host, () => resolve((this.#server.address() as AddressInfo).port));
    });
  }

  serve({ onCall, onPage }: Handlers): void {
    const pageAt = (url = "", host = ""): Promise<Page> =>
      onPage(url.split("?", 1)[0] ?? "", host) ?? Promise.resolve(notFound);
    const http2 = createHttp2Server(http2Options);
    http2.on("session", (session) => {
      session.on("error", ignore).setLocalWindowSize(16 * streamWindowBytes);
    });
    http2.on("stream", (stream, headers) => {
      stream.on("error", ignore);
      if (headers["content-type"]?.startsWith("application/grpc") === true) {
        onCall(stream, headers[":path"] ?? "");
        return;
      }
      void pageAt(headers[":path"], headers[":authority"]).then(({ code, contentType, body }) => {
        if (stream.destroyed || stream.closed) return;
        stream.respond({ ":status": code, "content-type": contentType });
        if (stream.writable) stream.end(body);
      });
    });
    // An import of node:http would also load Node's WebSocket client, which takes 10 MB.
    const http1 = process.getBuiltinModule("node:http").createServer((request, response) => {
      void pageAt(request.url, request.headers.host).then(({ code, contentType, body }) => {
        response.writeHead(code, { "content-type": contentType, connection: "close" }).end(body);
      });
    });
    this.#dispatch.resolve((socket, isHttp2) => {
      if (!socket.destroyed) (isHttp2 ? http2 : http1).emit("connection", socket);
    });
  }

  async close(): Promise<void> {
    for (const socket of this.#sockets) socket.destroy();
    if (this.#server.listening) await new Promise((resolve) => this.#server.close(resolve));
  }

  #plainServer(): Server {
    return createServer((socket) => {
      socket.once("readable", () => {
        const start = socket.read() as Buffer | null;
        if (start === null) return;
        socket.unshift(start);
        this.#handOver(socket, start[0] === prefaceStart);
      });
    });
  }

  #tlsServer({ cert, key, clientCa }: EtcdFaceTls, warn: (line: string) => void): Server {
    const options = { cert, key, ca: clientCa, requestCert: true, rejectUnauthorized: true };
    const server = createTlsServer({ ...options, ALPNProtocols: ["h2", "http/1.1"] }, (socket) =>
      this.#handOver(socket.on("error", ignore), socket.alpnProtocol === "h2"),
    );
    return server.on("tlsClientError", (error: NodeJS.ErrnoException, socket: TLSSocket) => {
      const reason = (socket.authorizationError as unknown as string | null) ?? error.code;
      // A port check connects and hangs up.
      if (reason === "ECONNRESET") return;
      warn(
        `refused a connection (${reason}): a client needs TLS, and a certificate that the client CA has signed`,
      );
    });
  }

  #handOver(socket: Socket, isHttp2: boolean): void {
    void this.#dispatch.promise.then((dispatch) => dispatch(socket, isHttp2));
  }
}
