/**
 * A minimal Protocol Buffers codec for etcd's messages. A message is defined by a table of fields, from which
 * its type is inferred. Unknown fields are skipped, for compatibility with later etcd versions.
 */

import { BinaryReader, BinaryWriter, WireType } from "@bufbuild/protobuf/wire";

/** Encodes and decodes a value that follows a field's tag. */
interface Kind<T> {
  readonly wireType: WireType;
  write(writer: BinaryWriter, value: T): void;
  read(reader: BinaryReader): T;
}

/** One field of a message. */
interface Field<T> {
  readonly number: number;
  /** The default value, which is omitted when encoding. */
  readonly empty: T;
  write(writer: BinaryWriter, value: T): void;
  /** `before` is the field's value so far, to which a repeated field appends. */
  read(reader: BinaryReader, before: T): T;
}

/** A message to encode. Omitted fields have their default value. */
export type Draft<T> = T extends Uint8Array | bigint | boolean | number | string | undefined
  ? T
  : T extends readonly (infer E)[]
    ? readonly Draft<E>[]
    : { readonly [Name in keyof T]?: Draft<T[Name]> };

/** A message type, created by {@link message}. */
export interface Message<T> extends Kind<Draft<T>> {
  encode(value: Draft<T>): Uint8Array;
  /** Throws an Error if the bytes are not a valid message. */
  decode(bytes: Uint8Array): T;
}

export const int64: Kind<bigint> = {
  wireType: WireType.Varint,
  write: (writer, value) => void writer.int64(value),
  read: (reader) => BigInt(reader.int64()),
};

export const bool: Kind<boolean> = {
  wireType: WireType.Varint,
  write: (writer, value) => void writer.bool(value),
  read: (reader) => reader.bool(),
};

/** An enum, represented by its numeric value. */
export const enumeration: Kind<number> = {
  wireType: WireType.Varint,
  write: (writer, value) => void writer.int32(value),
  read: (reader) => reader.int32(),
};

export const text: Kind<string> = {
  wireType: WireType.LengthDelimited,
  write: (writer, value) => void writer.string(value),
  read: (reader) => reader.string(),
};

/** Decoded as a copy, so that a small value does not keep the whole response in memory. */
export const bytes: Kind<Uint8Array> = {
  wireType: WireType.LengthDelimited,
  write: (writer, value) => void writer.bytes(value),
  read: (reader) => reader.bytes().slice(),
};

/** Bytes given as several chunks, which saves concatenating them before encoding. */
export const bytesInPieces: Kind<readonly Uint8Array[]> = {
  wireType: WireType.LengthDelimited,
  write(writer, pieces) {
    writer.uint32(pieces.reduce((sum, { length }) => sum + length, 0));
    for (const piece of pieces) writer.raw(piece);
  },
  read: (reader) => [bytes.read(reader)],
};

/** A field with one value. */
export function field<T>(number: number, kind: Kind<T>, empty: T): Field<T> {
  return {
    number,
    empty,
    write: (writer, value) => kind.write(writer.tag(number, kind.wireType), value),
    read: (reader) => kind.read(reader),
  };
}

/** A field with an optional nested message. */
export function nested<T>(number: number, type: Message<T>): Field<T | undefined> {
  return {
    number,
    empty: undefined,
    write: (writer, value) => type.write(writer.tag(number, type.wireType), value as Draft<T>),
    read: (reader) => type.decode(reader.bytes()),
  };
}

/** A repeated message field. */
export function repeated<T>(number: number, type: Message<T>): Field<readonly T[]> {
  return listOf<T>(number, {
    wireType: type.wireType,
    write: (writer, value) => type.write(writer, value as Draft<T>),
    read: (reader) => type.decode(reader.bytes()),
  });
}

/** A repeated string field. */
export function repeatedText(number: number): Field<readonly string[]> {
  return listOf(number, text);
}

function listOf<T>(number: number, kind: Kind<T>): Field<readonly T[]> {
  const empty: readonly T[] = [];
  return {
    number,
    empty,
    write(writer, values) {
      for (const value of values) kind.write(writer.tag(number, kind.wireType), value);
    },
    read(reader, before) {
      const values = before === empty ? [] : (before as T[]);
      values.push(kind.read(reader));
      return values;
    },
  };
}

/** One writer for all messages, so that its buffer is reused instead of growing again for each large one. */
const encoder = new BinaryWriter();

/** Defines a message type from its fields. */
export function message<T extends object>(fields: {
  readonly [Name in keyof T]: Field<T[Name]>;
}): Message<T> {
  const all = Object.entries<Field<unknown>>(fields).map(([name, known]) => ({ name, known }));
  const byNumber = new Map(all.map((each) => [each.known.number, each]));
  const empty = Object.fromEntries(all.map(({ name, known }) => [name, known.empty]));

  const writeFields = (writer: BinaryWriter, value: Draft<T>): BinaryWriter => {
    const given = value as Readonly<Record<string, unknown>>;
    for (const { name, known } of all) {
      const each = given[name];
      if (each !== undefined && each !== known.empty) known.write(writer, each);
    }
    return writer;
  };
  const decode = (encoded: Uint8Array): T => {
    const reader = new BinaryReader(encoded);
    const result: Record<string, unknown> = { ...empty };
    while (reader.pos < reader.len) {
      const [number, wireType] = reader.tag();
      const found = byNumber.get(number);
      if (found === undefined) reader.skip(wireType, number);
      else result[found.name] = found.known.read(reader, result[found.name]);
    }
    return result as T;
  };
  return {
    wireType: WireType.LengthDelimited,
    encode: (value) => {
      try {
        return writeFields(encoder, value).finish();
      } catch (error) {
        encoder.finish(); // discard the partial message
        throw error;
      }
    },
    decode,
    write: (writer, value) => void writeFields(writer.fork(), value).join(),
    read: (reader) => decode(reader.bytes()) as Draft<T>,
  };
}
