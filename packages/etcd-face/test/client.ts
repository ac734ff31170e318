/** A small etcd client on `node:http2`. It works against the face and against real etcd. */

import { EventEmitter, on } from "node:events";
import {
  type ClientHttp2Session,
  type ClientHttp2Stream,
  connect,
  type IncomingHttpHeaders,
  type SecureClientSessionOptions,
} from "node:http2";
import type { Draft } from "@engenho/sdk/internal";
import {
  deleteMethod,
  type KeyValue,
  type Method,
  putMethod,
  rangeMethod,
  watchMethod,
  type WatchRequest,
  type WatchResponse,
} from "../src/protocol/messages.ts";
import { statusCodes } from "../src/protocol/rpc-error.ts";
import { framePrefixBytes, withPrefix } from "../src/protocol/replies.ts";
import { FrameReader } from "../src/server/frames.ts";

/** A call that did not end with OK. */
export class CallError extends Error {
  /** The name of the gRPC status, or `none` if the stream closed without one. */
  readonly status: string;

  constructor(status: string, message: string) {
    super(message);
    this.status = status;
  }
}

export interface WatchStream {
  readonly stream: ClientHttp2Stream;
  send(request: Draft<WatchRequest>): void;
  /** Rejects once the stream has ended. */
  next(): Promise<WatchResponse>;
}

export class Client implements Disposable {
  readonly #session: ClientHttp2Session;

  constructor(url: string, options: SecureClientSessionOptions = {}) {
    this.#session = connect(url, { maxSessionMemory: 1_024, ...options }).on("error", () => {});
  }

  /** Starts a call, and leaves its stream to the caller. */
  open(path: string): ClientHttp2Stream {
    const headers = { ":method": "POST", ":path": path, "content-type": "application/grpc" };
    return this.#session.request({ ...headers, te: "trailers" }).on("error", () => {});
  }

  /** Sends bytes as they are. Resolves to the response, without its prefix. */
  async send(path: string, body: Uint8Array): Promise<Buffer> {
    const stream = this.open(path);
    const chunks: Buffer[] = [];
    stream.on("data", (chunk: Buffer) => chunks.push(chunk)).end(body);
    await statusOf(stream);
    return Buffer.concat(chunks).subarray(framePrefixBytes);
  }

  async call<Request, Response>(
    method: Method<Request, Response>,
    request: Draft<Request>,
  ): Promise<Response> {
    return method.response.decode(await this.send(method.path, framed(method, request)));
  }

  /** Resolves to the revision. */
  async put(key: string, value: string | Uint8Array, lease = 0): Promise<number> {
    const { header } = await this.call(putMethod, { key, value: Buffer.from(value), lease });
    return header?.revision ?? 0;
  }

  /** Resolves to the revision. */
  async delete(key: string): Promise<number> {
    return (await this.call(deleteMethod, { key })).header?.revision ?? 0;
  }

  async get(key: string): Promise<KeyValue | undefined> {
    return (await this.call(rangeMethod, { key })).kvs[0];
  }

  async text(key: string): Promise<string | undefined> {
    const found = await this.get(key);
    return found && Buffer.from(found.value).toString();
  }

  async revision(): Promise<number> {
    return (await this.call(rangeMethod, { key: "-" })).header?.revision ?? 0;
  }

  watch(): WatchStream {
    const stream = this.open(watchMethod.path);
    const received = new EventEmitter();
    const responses = on(received, "response", { close: ["end"] });
    const frames = new FrameReader();
    stream.on("data", (chunk: Buffer) => {
      for (const message of frames.push(chunk))
        received.emit("response", watchMethod.response.decode(message));
    });
    const ended = statusOf(stream).finally(() => received.emit("end"));
    ended.catch(() => {});
    return {
      stream,
      send: (request) => void stream.write(framed(watchMethod, request)),
      async next() {
        const { done, value } = await responses.next();
        if (done !== true) return value[0] as WatchResponse;
        await ended;
        throw new CallError("OK", "the watch has ended");
      },
    };
  }

  [Symbol.dispose](): void {
    this.#session.destroy();
  }
}

export function framed<Request, Response>(
  method: Method<Request, Response>,
  request: Draft<Request>,
): Buffer {
  return withPrefix(method.request.encode(request, framePrefixBytes));
}

/** Resolves when the call ends with OK. */
export function statusOf(stream: ClientHttp2Stream): Promise<void> {
  return new Promise((resolve, reject) => {
    const settle = (headers: IncomingHttpHeaders): void => {
      const code = headers["grpc-status"];
      if (code === undefined) return;
      const name = Object.entries(statusCodes).find(([, one]) => `${one}` === code)?.[0];
      const message = decodeURIComponent(String(headers["grpc-message"] ?? ""));
      failure = name === "OK" ? undefined : new CallError(name ?? String(code), message);
      if (failure !== undefined) reject(failure);
    };
    let failure: CallError | "no status" | undefined = "no status";
    const end = (): void => {
      if (failure === undefined) resolve();
      else reject(new CallError("none", "the stream closed without a status"));
    };
    stream.on("response", settle).on("trailers", settle).on("close", end);
  });
}
