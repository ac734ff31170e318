/** Serves gRPC calls on the streams of `node:http2`, which takes less CPU than a gRPC library. */

import { constants, type ServerHttp2Stream } from "node:http2";
import { decodeRequest } from "../protocol/check-request.ts";
import { watchMethod } from "../protocol/messages.ts";
import {
  etcdError,
  RpcError,
  statusCodes,
  toRpcError,
  unimplemented,
} from "../protocol/rpc-error.ts";
import { framePrefixBytes, type Service, type UnaryHandler } from "../protocol/service.ts";
import { FrameReader, withPrefix } from "./frames.ts";
import { TransitBudget } from "./transit-budget.ts";

/** Receives the result of each call. `path` is undefined for a method that the face lacks. */
export type CallObserver = (
  path: string | undefined,
  error: RpcError | undefined,
  startedAt: number,
) => void;

/** How much a client can send on a stream that the face has paused. */
export const streamWindowBytes: number = 256 * 1024;

const maxOpenCalls = 16_384;

/**
 * The limits for requests that wait for the store. They count even after their client has given up.
 */
const maxWaitingCalls = 4_096;
const maxWaitingBytes = 128 * 2 ** 20;

/** The number of open calls is enough of a limit for responses up to this size. */
const smallResponseBytes = 4_096;

const accepted = { ":status": 200, "content-type": "application/grpc" };
const succeeded = { "grpc-status": "0" };
const withTrailers = { waitForTrailers: true, sendDate: false };

export class GrpcCalls {
  readonly #service: Service;
  readonly #observe: CallObserver;
  readonly #budget: TransitBudget<ServerHttp2Stream>;
  #openCalls = 0;
  #waitingCalls = 0;
  #waitingBytes = 0;

  /** @param transitLimit The most bytes to hold for incomplete requests and unread responses. */
  constructor(service: Service, transitLimit: () => number, observe: CallObserver) {
    this.#service = service;
    this.#observe = observe;
    this.#budget = new TransitBudget(transitLimit, (stream) =>
      abort(stream, constants.NGHTTP2_ENHANCE_YOUR_CALM),
    );
  }

  handle(stream: ServerHttp2Stream, path: string): void {
    const startedAt = performance.now();
    const handler = this.#service.unary.get(path);
    const isKnown = handler !== undefined || path === watchMethod.path;
    const finish = (error?: unknown): void => {
      const failure = error === undefined ? undefined : toRpcError(error);
      if (failure !== undefined) sendError(stream, failure);
      this.#observe(isKnown ? path : undefined, failure, startedAt);
    };
    if (!isKnown) {
      finish(unimplemented(path.slice(0, 100)));
      return;
    }
    if (this.#openCalls >= maxOpenCalls) {
      finish(etcdError("tooManyRequests"));
      return;
    }
    this.#openCalls++;
    stream.on("close", () => {
      this.#openCalls--;
      this.#budget.hold(stream, 0);
    });
    if (handler === undefined) this.#watch(stream, finish);
    else this.#unary(stream, handler, finish);
  }

  #unary(
    stream: ServerHttp2Stream,
    handler: UnaryHandler,
    finish: (error?: unknown) => void,
  ): void {
    let frames: FrameReader | undefined = new FrameReader();
    stream.on("data", (chunk: Buffer) => {
      if (frames === undefined) return;
      try {
        const [request] = frames.push(chunk);
        this.#budget.hold(stream, request === undefined ? frames.heldBytes : 0);
        if (request === undefined) return;
        frames = undefined;
        this.#answer(stream, handler, request, finish);
      } catch (error) {
        frames = undefined;
        finish(error);
      }
    });
    stream.on("end", () => {
      if (frames !== undefined)
        finish(new RpcError("InvalidArgument", "the request ended before a complete message"));
    });
  }

  #answer(
    stream: ServerHttp2Stream,
    handler: UnaryHandler,
    request: Buffer,
    finish: (error?: unknown) => void,
  ): void {
    const { length } = request;
    if (this.#waitingCalls >= maxWaitingCalls || this.#waitingBytes + length > maxWaitingBytes)
      throw etcdError("tooManyRequests");
    const respond = (response: Buffer): void => {
      this.#respond(stream, response);
      finish();
    };
    const result = handler(request);
    if (!(result instanceof Promise)) {
      respond(result);
      return;
    }
    this.#waitingCalls++;
    this.#waitingBytes += length;
    const release = (): void => {
      this.#waitingCalls--;
      this.#waitingBytes -= length;
    };
    result.then(release, release);
    result.then(respond, finish);
  }

  #respond(stream: ServerHttp2Stream, response: Buffer): void {
    if (isGone(stream)) return;
    stream.respond(accepted, withTrailers);
    stream.on("wantTrailers", () => stream.sendTrailers(succeeded));
    stream.end(withPrefix(response));
    if (response.length > smallResponseBytes) this.#budget.hold(stream, response.length);
  }

  #watch(stream: ServerHttp2Stream, finish: (error?: unknown) => void): void {
    const frames = new FrameReader();
    const account = (): void => {
      const unread = stream.writableNeedDrain ? stream.writableLength + streamWindowBytes : 0;
      this.#budget.hold(stream, unread + frames.heldBytes);
    };
    stream.respond(accepted, withTrailers);
    const call = this.#service.startWatch((response) => {
      if (isGone(stream) || !stream.writable) return false;
      const encoded = watchMethod.response.encode(response, framePrefixBytes);
      if (stream.write(withPrefix(encoded))) return true;
      // Further requests would add responses that the client does not read.
      stream.pause();
      account();
      return false;
    });
    let hasEnded = false;
    const end = (error?: unknown): void => {
      if (hasEnded) return;
      hasEnded = true;
      this.#service.endWatch(call);
      finish(error);
    };
    stream.on("drain", () => {
      account();
      stream.resume();
      call.drained();
    });
    stream.on("data", (chunk: Buffer) => {
      if (hasEnded) return;
      try {
        for (const request of frames.push(chunk))
          call.receive(decodeRequest(watchMethod.request, request));
        account();
      } catch (error) {
        end(error);
      }
    });
    stream.on("close", () => end());
  }
}

function isGone(stream: ServerHttp2Stream): boolean {
  return stream.destroyed || stream.closed;
}

/** `close` alone would wait for the client to read what was written. */
function abort(stream: ServerHttp2Stream, code: number): void {
  if (stream.destroyed) return;
  stream.close(code);
  stream.destroy();
}

function sendError(stream: ServerHttp2Stream, { status, message }: RpcError): void {
  if (isGone(stream)) return;
  const trailers = {
    "grpc-status": `${statusCodes[status]}`,
    "grpc-message": message.toWellFormed().replaceAll(/[^ -$&-~]+/g, encodeURIComponent),
  };
  // Tells a client that is still sending to stop.
  const closeSoon = (): void => void setImmediate(() => stream.close());
  if (stream.headersSent) {
    stream.on("wantTrailers", () => {
      stream.sendTrailers(trailers);
      closeSoon();
    });
    stream.end();
  } else {
    stream.respond({ ...accepted, ...trailers }, { endStream: true });
    closeSoon();
  }
  stream.resume();
}
