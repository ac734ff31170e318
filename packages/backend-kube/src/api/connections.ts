/**
 * HTTP/2 connections to one server. One carries about a hundred requests and watches; more are
 * opened as needed.
 */

import { once } from "node:events";
import * as http2 from "node:http2";
import { connect, type ConnectionOptions, type TLSSocket } from "node:tls";
import { BackendError } from "@engenho/sdk";
import { clientTlsOptions } from "@engenho/sdk/internal";
import { type Access, endpointOf } from "../access/access.ts";

/** A connection that receives nothing within this time after a ping is dead. */
const pingMs = 7_500;

/**
 * Node's default window is 64 KiB, which would cost a large list one round trip for each 64 KiB.
 */
const streamWindowBytes = 4 * 2 ** 20;
const connectionWindowBytes = 2 ** 26;

/**
 * Node's codes for a server that refuses HTTP/2 in the TLS handshake, or answers in another
 * protocol.
 */
const notHttp2Codes: ReadonlySet<unknown> = new Set([
  "ERR_HTTP2_ERROR",
  "ERR_SSL_TLSV1_ALERT_NO_APPLICATION_PROTOCOL",
]);

interface Usage {
  streams: number;
  /** A retired connection gets no new requests, and is closed after its last one. */
  isRetired: boolean;
}

export class Connections {
  readonly #access: Access;
  readonly #timeoutMs: number;
  readonly #open = new Map<http2.ClientHttp2Session, Usage>();
  /**
   * A destroyed session only ends its socket, which stays open if a write never finishes. This also
   * has the sockets that are still connecting.
   */
  readonly #sockets = new Set<TLSSocket>();
  /** Shared by all callers that wait for a connection. */
  #opening: Promise<void> | undefined;
  #isClosed = false;

  constructor(access: Access, timeoutMs: number) {
    this.#access = access;
    this.#timeoutMs = Math.ceil(timeoutMs);
  }

  /** Starts a request. If it rejects, nothing was sent, and the BackendError has outcome `none`. */
  async request(headers: http2.OutgoingHttpHeaders): Promise<http2.ClientHttp2Stream> {
    while (!this.#isClosed) {
      for (const [session, usage] of this.#open) {
        // A stream beyond the limit would wait for another one to end, which a watch never does.
        const limit = session.remoteSettings?.maxConcurrentStreams || 1;
        if (session.closed || session.destroyed || usage.isRetired || usage.streams >= limit)
          continue;
        // By default Node sends a DELETE without its body.
        const stream = session.request(headers, { endStream: headers[":method"] === "GET" });
        usage.streams++;
        return stream.once("close", () => {
          usage.streams--;
          if (usage.isRetired && usage.streams === 0) session.destroy();
        });
      }
      this.#opening ??= this.#connect().finally(() => {
        this.#opening = undefined;
      });
      await this.#opening;
    }
    throw new BackendError("closed", "the backend was closed");
  }

  retire(): void {
    for (const [session, usage] of this.#open) {
      usage.isRetired = true;
      if (usage.streams === 0) session.destroy();
    }
  }

  /** Ends every connection and its requests. */
  close(): void {
    this.#isClosed = true;
    for (const session of this.#open.keys()) session.destroy();
    for (const socket of this.#sockets) socket.destroy();
  }

  async #connect(): Promise<void> {
    const { server } = this.#access;
    const settings = { initialWindowSize: streamWindowBytes };
    const options = await this.#tlsOptions();
    if (this.#isClosed) return;
    const socket = this.#openSocket(options);
    const session = http2.connect(server.origin, { createConnection: () => socket, settings });
    // Later errors end the streams, which report them.
    session.on("error", () => {});
    session.once("close", () => session.emit("error", new Error("the connection was closed")));
    let isOtherProtocol = false;
    session.once("connect", () => {
      isOtherProtocol = session.alpnProtocol !== "h2";
      // Node reports no error for a reset that arrives together with the end of the TLS handshake.
      if (socket.remoteAddress === undefined) socket.destroy(new Error("the connection was reset"));
    });
    try {
      await once(session, "remoteSettings", { signal: AbortSignal.timeout(this.#timeoutMs) });
      session.setLocalWindowSize(connectionWindowBytes);
    } catch (error) {
      session.destroy();
      socket.destroy();
      throw this.#connectError(error as NodeJS.ErrnoException, isOtherProtocol);
    }
    this.#open.set(session, { streams: 0, isRetired: false });
    const pinging = startPinging(session, socket);
    socket.once("close", () => {
      clearInterval(pinging);
      this.#open.delete(session);
    });
    if (this.#isClosed) session.destroy();
  }

  #openSocket(options: ConnectionOptions): TLSSocket {
    const { host, port } = this.#access.relay ?? endpointOf(this.#access.server);
    const socket = connect({ ...options, host, port, ALPNProtocols: ["h2"] });
    this.#sockets.add(socket);
    return socket.once("close", () => this.#sockets.delete(socket));
  }

  async #tlsOptions(): Promise<ConnectionOptions> {
    const options = await this.#access.tls();
    try {
      return clientTlsOptions(this.#access.server.hostname, options);
    } catch (cause) {
      const reason = `the client certificate or its key cannot be used (${(cause as Error).message}); give both in PEM`;
      throw new BackendError("unavailable", reason, { outcome: "none", retryable: false, cause });
    }
  }

  #connectError(cause: NodeJS.ErrnoException, isOtherProtocol: boolean): BackendError {
    const { host } = this.#access.server;
    if (isOtherProtocol || notHttp2Codes.has(cause.code)) {
      const reason = `the server at ${host} does not speak HTTP/2; enable it in the proxy, or connect to the kube-apiserver directly`;
      return new BackendError("unavailable", reason, { outcome: "none", retryable: false, cause });
    }
    const detail =
      cause.name === "AbortError" ? `no response within ${this.#timeoutMs} ms` : cause.message;
    const reason = `cannot reach the kube-apiserver at ${host}: ${detail}`;
    return new BackendError("unavailable", reason, { outcome: "none", cause });
  }
}

function startPinging(session: http2.ClientHttp2Session, socket: TLSSocket): NodeJS.Timeout {
  let isUnanswered = false;
  const onAnswer = (): void => {
    isUnanswered = false;
  };
  let { bytesRead } = socket;
  return setInterval(() => {
    // On a slow link, the answer can wait behind megabytes of data.
    const isSilent = socket.bytesRead === bytesRead;
    ({ bytesRead } = socket);
    if (session.destroyed) socket.destroy();
    else if (!isUnanswered) isUnanswered = session.ping(onAnswer);
    else if (isSilent) session.destroy(new Error("it did not answer a ping"));
  }, pingMs).unref();
}
