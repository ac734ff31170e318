/** Connections to the server: within the process, or over TCP so that a relay can break them. */

import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { setImmediate as nextTurn } from "node:timers/promises";
import { deserialize, serialize } from "node:v8";
import { BackendError, type TcpEndpoint } from "@engenho/sdk";
import type { Api, Server } from "./server.ts";

/** One session with the server. Once it is closed, every request rejects with `unavailable`. */
export interface Connection {
  send(name: keyof Api, args: readonly unknown[]): Promise<unknown>;
  readonly isClosed: boolean;
  /** Over TCP: whether only a part of the latest reply has arrived. */
  isInReply?: boolean;
  close(): void;
}

/** The requests as methods, from a function that sends any of them. */
export function apiOf(send: Connection["send"]): Api {
  const method =
    <Result>(name: keyof Api) =>
    (...args: unknown[]): Promise<Result> =>
      send(name, args) as Promise<Result>;
  return {
    range: method("range"),
    head: method("head"),
    commit: method("commit"),
    readLog: method("readLog"),
    lock: method("lock"),
    restarts: method("restarts"),
  };
}

export function connectionLost(): BackendError {
  return new BackendError("unavailable", "the connection was lost", { outcome: "unknown" });
}

/** The requests that wait for a reply. */
export class Pending {
  readonly closed: AbortController = new AbortController();
  readonly #replies = new Map<number, PromiseWithResolvers<unknown>>();
  #lastId = 0;

  constructor() {
    this.closed.signal.addEventListener("abort", () => {
      for (const reply of this.#replies.values()) reply.reject(connectionLost());
    });
  }

  /** A connection that passes each request to `transmit`, with the id to resolve. */
  connection(transmit: (request: Request) => void): Connection {
    const { signal } = this.closed;
    return {
      send: (name, args) => {
        if (signal.aborted) return Promise.reject(connectionLost());
        const reply = Promise.withResolvers<unknown>();
        this.#replies.set(++this.#lastId, reply);
        transmit({ id: this.#lastId, name, args });
        return reply.promise;
      },
      get isClosed() {
        return signal.aborted;
      },
      close: () => this.closed.abort(),
    };
  }

  reject(id: number, error: Error): void {
    this.#replies.get(id)?.reject(error);
    this.#replies.delete(id);
  }

  resolve({ id, result }: Reply): void {
    this.#replies.get(id)?.resolve(result);
    this.#replies.delete(id);
  }
}

export interface Request {
  readonly id: number;
  readonly name: keyof Api;
  readonly args: readonly unknown[];
}

export interface Reply {
  readonly id: number;
  readonly result: unknown;
}

export async function answer(api: Api, { id, name, args }: Request): Promise<Reply> {
  return { id, result: await Reflect.apply(api[name], api, args) };
}

/**
 * Requests and replies each take one turn, so the connection can break before or after the server
 * acts.
 */
export function connectInProcess(server: Server): Connection {
  const pending = new Pending();
  const api = server.session(pending.closed.signal);
  const transmit = async (request: Request): Promise<void> => {
    await nextTurn();
    if (pending.closed.signal.aborted) return;
    const reply = await answer(api, request);
    await nextTurn();
    pending.resolve(reply);
  };
  return pending.connection((request) => void transmit(request));
}

export function connectOverTcp({ host, port }: TcpEndpoint): Connection {
  const pending = new Pending();
  const socket = connect({ host, port, noDelay: true });
  pending.closed.signal.addEventListener("abort", () => socket.destroy());
  socket.on("close", () => pending.closed.abort());
  const connection = pending.connection((request) => writeMessage(socket, request));
  // This fires for each `read` of a header or a body.
  socket.on("data", () => (connection.isInReply = true));
  readMessages(socket, (reply) => {
    connection.isInReply = false;
    pending.resolve(reply as Reply);
  });
  return connection;
}

/** Accepts connections on loopback. The listener does not keep the process alive. */
export async function listen(server: Server): Promise<TcpEndpoint> {
  const listener = createServer({ noDelay: true }, (socket) => {
    const ended = new AbortController();
    const api = server.session(ended.signal);
    socket.unref().on("close", () => ended.abort());
    readMessages(socket, (request) => {
      void answer(api, request as Request).then((reply) => writeMessage(socket, reply));
    });
  });
  await once(listener.listen(0, "127.0.0.1").unref(), "listening");
  return { host: "127.0.0.1", port: (listener.address() as AddressInfo).port };
}

/** A message follows its length, which has this many bytes. */
const headerBytes = 4;

function writeMessage(socket: Socket, message: Request | Reply): void {
  const body = serialize(message);
  const header = Buffer.alloc(headerBytes);
  header.writeUInt32BE(body.length);
  socket.write(Buffer.concat([header, body]));
}

function readMessages(socket: Socket, onMessage: (message: unknown) => void): void {
  let length: number | undefined;
  socket.on("error", () => socket.destroy());
  socket.on("readable", () => {
    for (let bytes; (bytes = socket.read(length ?? headerBytes) as Buffer | null) !== null;) {
      // At the end of the stream, `read` returns whatever is left.
      if (bytes.length < (length ?? headerBytes)) return;
      if (length !== undefined) onMessage(deserialize(bytes));
      length = length === undefined ? bytes.readUInt32BE() : undefined;
    }
  });
}
