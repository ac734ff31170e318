/** Encodes the responses of unary calls, large ones only as fast as their clients read. */

import type { Draft, Message } from "@engenho/sdk/internal";
import { keyValue, rangeMethod, type RangeResponse } from "./messages.ts";
import { RpcError } from "./rpc-error.ts";

/** The bytes before each gRPC message: a flag for compression, and the length. */
export const framePrefixBytes = 5;

/** The number of open calls is enough of a limit for messages up to this size. */
export const smallMessageBytes = 16_384;

/** A slice ends with the key that brings it to this size. */
export const sliceBytes: number = 2 ** 20;

/** What a key adds to a slice besides its name and value. It also limits the work for a slice. */
const keyOverhead = 128;

/** The most that Go's client accepts. */
const maxResponseBytes = 2 ** 31 - 1;

/** The parts of a message, each encoded on demand. An undefined one is only a chance to pause. */
export type Slices = Generator<Buffer | undefined, void>;

/** A message with its prefix. */
export type Reply = Buffer | Slices;

/**
 * Fills in the prefix of a message that was encoded with room for it.
 *
 * @param laterBytes The size of the slices that follow.
 */
export function withPrefix(encoded: Buffer, laterBytes = 0): Buffer {
  encoded[0] = 0;
  encoded.writeUInt32BE(encoded.length - framePrefixBytes + laterBytes, 1);
  return encoded;
}

export function replyOf<T>(type: Message<T>, response: Draft<T>): Reply {
  if (type.size(response) > smallMessageBytes) return oneSlice(type, response);
  return withPrefix(type.encode(response, framePrefixBytes));
}

function* oneSlice<T>(type: Message<T>, response: Draft<T>): Slices {
  yield withPrefix(type.encode(response, framePrefixBytes));
}

/**
 * Protobuf reads messages that follow each other as one, and joins their lists.
 *
 * @param answer Called at the first step, so that a list holds nothing while it waits for room.
 */
export function* listSlices(answer: () => Draft<RangeResponse>): Slices {
  const { kvs = [], ...summary } = answer();
  const starts: number[] = [];
  let filled = 0;
  let laterBytes = 0;
  for (const [index, kv] of kvs.entries()) {
    if (filled >= sliceBytes) {
      starts.push(index);
      filled = 0;
      yield undefined;
    }
    filled += keyOverhead + (kv.key?.length ?? 0) + (kv.value?.length ?? 0);
    // The field's tag takes one byte.
    if (starts.length > 0) laterBytes += 1 + keyValue.size(kv);
  }
  const { response } = rangeMethod;
  const first = response.encode({ ...summary, kvs: kvs.slice(0, starts[0]) }, framePrefixBytes);
  if (first.length + laterBytes > maxResponseBytes)
    throw new RpcError("ResourceExhausted", "the response is larger than 2 GiB: list in pages");
  yield withPrefix(first, laterBytes);
  for (const [index, start] of starts.entries())
    yield response.encode({ kvs: kvs.slice(start, starts[index + 1]) });
}
