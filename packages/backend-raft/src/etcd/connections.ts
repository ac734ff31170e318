/**
 * The sockets of a client's channels. A closed channel says goodbye and waits for the member to hang up, and cannot be
 * asked when that was; who closes a handle is to be rid of its sockets then.
 */

/* oxlint-disable eslint/no-underscore-dangle -- grpc-js's name for what makes credentials of one's own */

import { channel } from "node:diagnostics_channel";
import type { Socket } from "node:net";
import type { ChannelCredentials } from "@grpc/grpc-js";

/** Where Node tells of each socket that this process makes. */
const clientSockets = channel("net.client.socket");

/** A socket that is about to be made. */
interface Expected {
  readonly port: number;
  readonly take: (socket: Socket) => void;
}

/** Of all handles: one listener a socket is enough, however many handles connect at once. */
const expected = new Set<Expected>();
/** How many of them have their turn of the event loop yet: one that has found its socket too. */
let listening = 0;

function lookAt(message: unknown): void {
  const { socket } = message as { readonly socket: Socket };
  socket.once("connectionAttempt", (_, to: number) => {
    const found = [...expected].find(({ port }) => port === to);
    if (found === undefined) return;
    expected.delete(found);
    // Not within the attempt, which needs the socket.
    queueMicrotask(() => found.take(socket));
  });
}

/** The credentials of channels, and every socket that is made with them. */
export class Connections {
  readonly credentials: ChannelCredentials;
  /** Each with the `host:port` that it was made for. */
  readonly #sockets = new Map<Socket, string>();
  readonly #connecting = new Set<Socket>();
  #isClosed = false;

  /** The credentials are changed: nobody else may use them. */
  constructor(credentials: ChannelCredentials) {
    this.credentials = credentials;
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

  /** How many bytes have come over the open sockets to this `host:port`. */
  bytesFrom(target: string): number {
    let bytes = 0;
    for (const [socket, to] of this.#sockets) if (to === target) bytes += socket.bytesRead;
    return bytes;
  }

  /** Closes every socket, also one that is connecting, and each that is connected later. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all([...this.#sockets.keys(), ...this.#connecting].map(end));
  }

  /**
   * A socket is about to be made, which nobody else shows before it is connected: where no answer comes, it would keep the
   * process from ending for minutes. Another handle's to the same port may be taken for it, and is let go when connected.
   */
  #expect(port: number): void {
    const own: Expected = { port, take: (socket) => this.#await(socket) };
    expected.add(own);
    if (listening++ === 0) clientSockets.subscribe(lookAt);
    setImmediate(() => {
      expected.delete(own);
      if (--listening === 0) clientSockets.unsubscribe(lookAt);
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
    socket.once("close", () => this.#sockets.delete(socket));
    if (this.#isClosed) socket.destroy();
  }
}

async function end(socket: Socket): Promise<void> {
  const closed = new Promise((resolve) => socket.once("close", resolve));
  // It may break in this very moment, which is of no interest any more.
  socket.on("error", () => {});
  socket.destroy();
  await closed;
}
