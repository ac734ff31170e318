/**
 * A unary call on a raw channel. grpc-js's `Client` adds a stack capture, an event emitter and
 * interceptors to each call, which cost more than all of our own work.
 */

import {
  type ChannelInterface,
  connectivityState,
  Metadata,
  type ServiceError,
  status,
} from "@grpc/grpc-js";
import type { Clock } from "@engenho/sdk";
import type { Draft } from "@engenho/sdk/internal";
import { deadlineAt } from "./deadline.ts";
import type { Call } from "./messages.ts";
import { deadlineOfTransfer, type Transfer } from "./transfer.ts";

/** The metadata and deadline of a call. */
export interface CallContext {
  readonly metadata: Metadata;
  readonly clock: Clock;
  /** A time on `clock`. */
  readonly deadline: number;
  /** With it, the deadline waits for a slow link. */
  readonly transfer?: Transfer | undefined;
  /** Called with the size of the response once it is complete. */
  readonly onResponse?: (bytes: number) => void;
}

/** A call in flight. */
export interface UnaryCall<Response> {
  /** Rejects with a ServiceError. */
  readonly answer: Promise<Response>;
  /** Cancels the call with status `CANCELLED`. */
  cancel(): void;
}

/**
 * Starts a call.
 *
 * @throws Error if the channel is closed or the request cannot be encoded.
 */
export function startCall<Request, Response>(
  channel: ChannelInterface,
  { path, request: type, response }: Call<Request, Response>,
  request: Draft<Request>,
  { metadata, clock, deadline, transfer, onResponse }: CallContext,
): UnaryCall<Response> {
  const message = asBuffer(type.encode(request));
  const passed = (): void => {
    const isConnected = channel.getConnectivityState(false) === connectivityState.READY;
    const why = isConnected ? "" : ", waiting for a connection";
    call.cancelWithStatus(status.DEADLINE_EXCEEDED, `Deadline exceeded by the clock${why}`);
  };
  const limit =
    transfer === undefined
      ? deadlineAt(clock, deadline, passed)
      : deadlineOfTransfer(clock, deadline, passed, transfer);
  const call = channel.createCall(path, limit.forGrpc, null, null, null);
  const answer = new Promise<Response>((resolve, reject) => {
    let found: Response | undefined;
    let failure: Error | undefined;
    call.start(metadata, {
      onReceiveMetadata: () => limit.responseBegan?.(),
      onReceiveMessage(encoded: Buffer) {
        onResponse?.(encoded.length);
        try {
          found = response.decode(encoded);
        } catch (error) {
          failure = error instanceof Error ? error : new Error(String(error));
        }
      },
      onReceiveStatus({ code, details, metadata: trailers }) {
        limit.clear();
        // etcd cancels a call at its deadline, which a busy process can see before its timer.
        const isLate = transfer === undefined && clock.now() >= deadline;
        if (code === status.CANCELLED && isLate)
          reject(serviceError(status.DEADLINE_EXCEEDED, "Deadline exceeded", trailers));
        else if (code !== status.OK) reject(serviceError(code, details, trailers));
        else if (found !== undefined) resolve(found);
        else {
          const why = failure?.message ?? "the response is empty";
          reject(serviceError(status.INTERNAL, `cannot decode the response of ${path}: ${why}`));
        }
      },
    });
    call.startRead();
    call.sendMessageWithContext({}, message);
    call.halfClose();
  });
  return { answer, cancel: () => call.cancelWithStatus(status.CANCELLED, "Cancelled on client") };
}

/** Creates an error in the shape that grpc-js uses. */
export function serviceError(
  code: status,
  details: string,
  metadata: Metadata = new Metadata(),
): ServiceError {
  const error = new Error(`${code} ${status[code]}: ${details}`);
  return Object.assign(error, { code, details, metadata });
}

/** A Buffer view of the same memory. */
export function asBuffer({ buffer, byteOffset, byteLength }: Uint8Array): Buffer {
  return Buffer.from(buffer, byteOffset, byteLength);
}
