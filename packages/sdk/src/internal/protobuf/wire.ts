/** Reads and writes the primitives of the Protocol Buffers wire format. */

import { Buffer } from "node:buffer";
import { BackendError } from "../../contract/index.ts";

/** The last three bits of a tag. */
export const wireTypes = { varint: 0, fixed64: 1, delimited: 2, fixed32: 5 } as const;

/** Seven bytes hold 49 bits. An eighth can exceed what a number holds exactly. */
const scaleOfEighthByte = 2 ** 49;
const maxVarintBytes = 10;

/** The error for bytes that are not a valid message. */
export function malformed(problem: string): BackendError {
  return new BackendError("corrupt", `malformed protobuf message: ${problem}`);
}

/** A position in encoded bytes. */
export class Reader {
  /** The outermost message. */
  readonly bytes: Buffer;
  /** The offset of the next byte. */
  at = 0;
  /** The end of the innermost message. */
  end: number;

  constructor(bytes: Uint8Array) {
    this.bytes = Buffer.isBuffer(bytes)
      ? bytes
      : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
    this.end = bytes.length;
  }

  /** Reads a signed 64-bit integer. Beyond 2^53 it is rounded. */
  number(): number {
    const start = this.at;
    let value = 0;
    for (let scale = 1; scale <= scaleOfEighthByte; scale *= 128) {
      const byte = this.#byte();
      value += (byte & 127) * scale;
      if (byte < 128) return value;
    }
    this.at = start;
    return Number(this.bigint());
  }

  /** Reads a signed 64-bit integer exactly. */
  bigint(): bigint {
    let value = 0n;
    for (let index = 0; index < maxVarintBytes; index++) {
      const byte = this.#byte();
      value |= BigInt(byte & 127) << BigInt(7 * index);
      if (byte < 128) return BigInt.asIntN(64, value);
    }
    throw malformed(`an integer is longer than ${maxVarintBytes} bytes`);
  }

  /** Reads a length, and checks that this many bytes follow. */
  length(): number {
    return this.#available(this.number());
  }

  /** Moves past a length and its content. Returns the offset at which the content starts. */
  delimited(): number {
    const length = this.length();
    this.at += length;
    return this.at - length;
  }

  /** Moves past the value of an unknown field. */
  skip(wireType: number): void {
    if (wireType === wireTypes.varint) this.number();
    else if (wireType === wireTypes.delimited) this.delimited();
    else if (wireType === wireTypes.fixed64) this.at += this.#available(8);
    else if (wireType === wireTypes.fixed32) this.at += this.#available(4);
    else throw malformed(`unknown wire type ${wireType}`);
  }

  #byte(): number {
    if (this.at >= this.end) throw malformed("it is truncated");
    return this.bytes[this.at++] as number;
  }

  #available(length: number): number {
    if (length < 0 || length > this.end - this.at) throw malformed("it is truncated");
    return length;
  }
}

/** The number of bytes that {@link Writer.number} writes. */
export function numberSize(value: number): number {
  if (value < 0) return maxVarintBytes;
  let size = 1;
  for (let limit = 128; value >= limit; limit *= 128) size++;
  return size;
}

/** The number of bytes that {@link Writer.bigint} writes. */
export function bigintSize(value: bigint): number {
  let size = 1;
  for (let rest = BigInt.asUintN(64, value); rest >= 128n; rest >>= 7n) size++;
  return size;
}

/** Fills a buffer whose size was computed beforehand. */
export class Writer {
  /** The output. */
  readonly bytes: Buffer;
  /** The offset of the next byte. */
  at: number;

  constructor(bytes: Buffer, at: number) {
    this.bytes = bytes;
    this.at = at;
  }

  /** Writes a safe integer. */
  number(value: number): void {
    if (value < 0) {
      this.bigint(BigInt(value));
      return;
    }
    let rest = value;
    for (; rest >= 128; rest = Math.floor(rest / 128)) this.bytes[this.at++] = (rest & 127) | 128;
    this.bytes[this.at++] = rest;
  }

  /** Writes a 64-bit integer. */
  bigint(value: bigint): void {
    let rest = BigInt.asUintN(64, value);
    for (; rest >= 128n; rest >>= 7n) this.bytes[this.at++] = Number(rest & 127n) | 128;
    this.bytes[this.at++] = Number(rest);
  }

  /** Writes bytes without their length. */
  raw(bytes: Uint8Array): void {
    this.bytes.set(bytes, this.at);
    this.at += bytes.length;
  }
}
