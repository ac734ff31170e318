/**
 * Tracks the sockets of a client's channels. Closing a gRPC channel waits for the server to hang up
 * and gives no completion signal, but closing a store must release its sockets at once.
 */

/* oxlint-disable eslint/no-underscore-dangle -- the name of grpc-js's hook for custom credentials */

import { channel } from "node:diagnostics_channel";
import type { Socket } from "node:net";
import { BackendError } from "@engenho/sdk";
import type { ChannelCredentials } from "@grpc/grpc-js";
import { destroyWhenSilent, silenceLimitMs } from "./silent-socket.ts";

/** The diagnostics channel on which Node publishes every new client socket. */
const clientSockets = channel("net.client.socket");

/** A socket that grpc-js is about to create. */
interface Expected {
  readonly port: number;
  readonly take: (socket: Socket) => void;
}

/**
 * Shared by all handles, so that each socket gets one listener however many handles are connecting.
 */
const expected = new Set<Expected>();
/** The number of expectations, fulfilled or not, whose event loop turn has not ended. */
let listening = 0;

function onClientSocket(message: unknown): void {
  const { socket } = message as { readonly socket: Socket };
  socket.once("connectionAttempt", (_, to: number) => {
    const found = [...expected].find(({ port }) => port === to);
    if (found === undefined) return;
    expected.delete(found);
    // Defer this: the connection attempt is still using the socket.
    queueMicrotask(() => found.take(socket));
  });
}

/** Wraps channel credentials and tracks every socket that is opened with them. */
export class Connections {
  readonly credentials: ChannelCredentials;
  /** The connected sockets, each with its `host:port`. */
  readonly #sockets = new Map<Socket, string>();
  readonly #connecting = new Set<Socket>();
  readonly #silenceLimitMs: number;
  #isClosed = false;

  /**
   * Modifies `credentials`, so they must not be shared.
   *
   * @param timeoutMs How long one operation waits.
   * @throws BackendError `unsupported` if the installed grpc-js lacks the private hook that this
   *   class wraps.
   */
  constructor(credentials: ChannelCredentials, timeoutMs: number) {
    assertConnectorHook(credentials);
    this.credentials = credentials;
    this.#silenceLimitMs = silenceLimitMs(timeoutMs);
    const create = credentials._createSecureConnector.bind(credentials);
    credentials._createSecureConnector = (target, ...parameters) => {
      const connector = create(target, ...parameters);
      const port = Number(/\d+$/.exec(target.path)?.[0]);
      return {
        connect: (socket) => {
          this.#add(socket, target.path);
          return connector.connect(socket);
        },
        waitForReady: async () => {
          await connector.waitForReady();
          this.#expect(port);
        },
        getCallCredentials: () => connector.getCallCredentials(),
        destroy: () => connector.destroy(),
      };
    };
  }

  /** The number of bytes received on the open sockets to this `host:port`. */
  bytesFrom(target: string): number {
    let bytes = 0;
    for (const [socket, to] of this.#sockets) if (to === target) bytes += socket.bytesRead;
    return bytes;
  }

  /** Destroys all sockets, including those still connecting and any that connect later. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all([...this.#sockets.keys(), ...this.#connecting].map(end));
  }

  /**
   * Captures the socket that grpc-js creates next. grpc-js exposes it only once connected, and an
   * unanswered connection attempt would keep the process alive for minutes. Another handle's socket
   * to the same port may be captured by mistake; it is released when it connects.
   */
  #expect(port: number): void {
    const own: Expected = { port, take: (socket) => this.#await(socket) };
    expected.add(own);
    if (listening++ === 0) clientSockets.subscribe(onClientSocket);
    setImmediate(() => {
      expected.delete(own);
      if (--listening === 0) clientSockets.unsubscribe(onClientSocket);
    });
  }

  #await(socket: Socket): void {
    if (!socket.connecting) return;
    this.#connecting.add(socket);
    for (const event of ["connect", "close"])
      socket.once(event, () => this.#connecting.delete(socket));
    if (this.#isClosed) socket.destroy();
  }

  #add(socket: Socket, target: string): void {
    this.#sockets.set(socket, target);
    destroyWhenSilent(socket, this.#silenceLimitMs);
    socket.once("close", () => this.#sockets.delete(socket));
    if (this.#isClosed) socket.destroy();
  }
}

/**
 * `_createSecureConnector` is not part of grpc-js's public API. If a release removed it, sockets
 * would go untracked: `close` would leave them open, and a member sending a large watch response
 * would look stalled.
 */
function assertConnectorHook(credentials: ChannelCredentials): void {
  if (typeof credentials._createSecureConnector === "function") return;
  throw new BackendError(
    "unsupported",
    "the installed @grpc/grpc-js has no ChannelCredentials._createSecureConnector, which the etcd backend needs; install @grpc/grpc-js 1.14 or update @engenho/backend-raft",
    { outcome: "none", retryable: false },
  );
}

async function end(socket: Socket): Promise<void> {
  const closed = new Promise((resolve) => socket.once("close", resolve));
  // Ignore errors from a socket that is being destroyed.
  socket.on("error", () => {});
  socket.destroy();
  await closed;
}
