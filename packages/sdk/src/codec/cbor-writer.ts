/**
 * Writes deterministic CBOR (RFC 8949 §4.2.1). Uses cbor-x for everything except long byte strings.
 */

// The main entry would also load a native addon, which only the decoder uses.
import { Encoder } from "cbor-x/encode";
import type { Steps } from "./steps.ts";

// The output is deterministic only if object keys are inserted in the order of their encoded bytes,
// and all values are `WireValue`s.
const encoder = new Encoder({
  useRecords: false,
  tagUint8Array: false,
  variableMapSize: true,
  mapsAsObjects: true,
});

/** The value types used in envelopes and snapshots. */
export type WireValue =
  | string
  | null
  | Uint8Array
  | readonly WireValue[]
  | { readonly [key: string]: WireValue };

/** Encodes one text string. */
export function encodeText(text: string): Uint8Array {
  // Copy the result: cbor-x returns a view of a buffer that it reuses.
  return new Uint8Array(encoder.encode(text));
}

/** Encodes the head of an array with `count` items. */
export function encodeArrayHead(count: number): Uint8Array {
  const head = new Uint8Array(headSize(count));
  writeHead(head, 0, majorType.array, count);
  return head;
}

/**
 * The placeholder for the byte string that {@link encodeUpToBytes} omits. Like an empty byte
 * string, it encodes as one byte.
 */
export const bytesHere = null;

/**
 * Encodes a value that ends in {@link bytesHere}, replacing the placeholder with the head of a byte
 * string of `length` bytes. The caller appends the content.
 *
 * Large byte strings bypass cbor-x because it grows its buffer by copying and never shrinks it. It
 * would retain 125 MB after writing a 100 MB snapshot.
 *
 * @param room The number of extra bytes to allocate at the end.
 *
 * @example
 * encodeUpToBytes({ payload: bytesHere }, payload.length);
 */
export function encodeUpToBytes(value: WireValue, length: number, room = 0): Uint8Array {
  const encoded = encoder.encode(value);
  const at = encoded.length - headSize(0);
  const head = new Uint8Array(at + headSize(length) + room);
  head.set(encoded);
  writeHead(head, at, majorType.bytes, length);
  return head;
}

/** The number of bytes to copy between pauses. It takes well under a millisecond. */
const bytesPerStep = 256 * 1024;

/** Concatenates byte arrays into a new array of exactly their total size. */
export function* joinSteps(pieces: readonly Uint8Array[]): Steps<Uint8Array> {
  const whole = new Uint8Array(pieces.reduce((size, piece) => size + piece.length, 0));
  let at = 0;
  let stepEnd = bytesPerStep;
  for (const piece of pieces) {
    whole.set(piece, at);
    at += piece.length;
    if (at < stepEnd) continue;
    yield;
    stepEnd = at + bytesPerStep;
  }
  return whole;
}

/** The first three bits of a head. */
const majorType = { bytes: 2 << 5, array: 4 << 5 } as const;

/** The size of the minimal head for an argument, which deterministic encoding requires. */
function headSize(argument: number): number {
  if (argument < 24) return 1;
  if (argument < 0x100) return 2;
  if (argument < 0x1_0000) return 3;
  return argument < 0x1_0000_0000 ? 5 : 9;
}

function writeHead(bytes: Uint8Array, at: number, major: number, argument: number): void {
  const size = headSize(argument);
  if (size === 1) {
    bytes[at] = major | argument;
    return;
  }
  // 24 to 27 say that 1, 2, 4 or 8 bytes follow.
  bytes[at] = major | (24 + Math.log2(size - 1));
  let rest = argument;
  for (let last = at + size - 1; last > at; last--) {
    bytes[last] = rest % 0x100;
    rest = Math.floor(rest / 0x100);
  }
}
