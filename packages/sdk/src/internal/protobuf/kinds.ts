/** The scalar types of a field. */

import { Buffer } from "node:buffer";
import { bigintSize, numberSize, type Reader, wireTypes, type Writer } from "./wire.ts";

/** Encodes and decodes a value that follows a field's tag. */
export interface Kind<T> {
  /** The last three bits of the tag. */
  readonly wireType: number;
  /** The number of bytes that `write` writes. */
  size(value: T): number;
  /** Writes the value without a tag. */
  write(writer: Writer, value: T): void;
  /** Reads the value that follows the tag. */
  read(reader: Reader): T;
}

/** The size of content together with its length. */
export function delimitedSize(length: number): number {
  return numberSize(length) + length;
}

/** A 64-bit integer, exactly. */
export const int64: Kind<bigint> = {
  wireType: wireTypes.varint,
  size: bigintSize,
  write: (writer, value) => writer.bigint(value),
  read: (reader) => reader.bigint(),
};

/** An integer or an enum as a number, which is cheaper than a bigint. Beyond 2^53 it is rounded. */
export const integer: Kind<number> = {
  wireType: wireTypes.varint,
  size: numberSize,
  write: (writer, value) => writer.number(value),
  read: (reader) => reader.number(),
};

/** A boolean. */
export const bool: Kind<boolean> = {
  wireType: wireTypes.varint,
  size: () => 1,
  write: (writer, value) => writer.number(value ? 1 : 0),
  read: (reader) => reader.number() !== 0,
};

/** A string in UTF-8. */
export const text: Kind<string> = stringIn("utf8", (value) => Buffer.byteLength(value));

/** Bytes as a string with one character for each, so that `<` compares them in byte order. */
export const binaryText: Kind<string> = stringIn("latin1", (value) => value.length);

function stringIn(encoding: "utf8" | "latin1", lengthOf: (value: string) => number): Kind<string> {
  return {
    wireType: wireTypes.delimited,
    size: (value) => delimitedSize(lengthOf(value)),
    write(writer, value) {
      writer.number(lengthOf(value));
      writer.at += writer.bytes.write(value, writer.at, encoding);
    },
    read: (reader) => reader.bytes.toString(encoding, reader.delimited(), reader.at),
  };
}

/** Decoded as a view, which keeps the whole message in memory. */
export const bytesView: Kind<Uint8Array> = {
  wireType: wireTypes.delimited,
  size: (value) => delimitedSize(value.length),
  write(writer, value) {
    writer.number(value.length);
    writer.raw(value);
  },
  read: (reader) => reader.bytes.subarray(reader.delimited(), reader.at),
};

/** Decoded as a copy, so that a small value does not keep the whole message in memory. */
export const bytes: Kind<Uint8Array> = {
  ...bytesView,
  read: (reader) => new Uint8Array(bytesView.read(reader)),
};

/** Bytes given as several chunks, which saves concatenating them before encoding. */
export const bytesInPieces: Kind<readonly Uint8Array[]> = {
  wireType: wireTypes.delimited,
  size: (pieces) => delimitedSize(totalLength(pieces)),
  write(writer, pieces) {
    writer.number(totalLength(pieces));
    for (const piece of pieces) writer.raw(piece);
  },
  read: (reader) => [bytes.read(reader)],
};

function totalLength(pieces: readonly Uint8Array[]): number {
  return pieces.reduce((sum, { length }) => sum + length, 0);
}
