/**
 * A minimal Protocol Buffers codec for etcd's messages. A message is defined by a table of fields.
 * Unknown fields are skipped, for compatibility with later etcd versions.
 */

import { Buffer } from "node:buffer";
import { BackendError } from "../../contract/index.ts";
import { delimitedSize, type Kind, text } from "./kinds.ts";
import { malformed, numberSize, Reader, wireTypes, Writer } from "./wire.ts";

/** One field of a message. */
export interface Field<T> {
  /** The field's number and wire type. */
  readonly tag: number;
  /** The default value, which is omitted when encoding. */
  readonly empty: T;
  /** The number of bytes that `write` writes, including the tag. */
  size(value: T): number;
  /** Writes the tag and the value. */
  write(writer: Writer, value: T): void;
  /** `before` is the field's value so far, to which a repeated field appends. */
  read(reader: Reader, before: T): T;
}

/** A message to encode. Omitted fields have their default value. */
export type Draft<T> = T extends Uint8Array | bigint | boolean | number | string | undefined
  ? T
  : T extends readonly (infer E)[]
    ? readonly Draft<E>[]
    : { readonly [Name in keyof T]?: Draft<T[Name]> };

/** A message type, created by {@link message}. */
export interface Message<T> extends Kind<Draft<T>> {
  /** Encodes a message after `prefix` bytes, which the caller must fill. */
  encode(value: Draft<T>, prefix?: number): Buffer;
  /** Throws `corrupt`, or `too_large` if a repeated field exceeds its limit. */
  decode(bytes: Uint8Array): T;
}

const maxTag = 2 ** 32 - 1;

/** A field with one value. */
export function field<T>(number: number, kind: Kind<T>, empty: T): Field<T> {
  const tag = number * 8 + kind.wireType;
  const tagSize = numberSize(tag);
  return {
    tag,
    empty,
    size: (value) => tagSize + kind.size(value),
    write(writer, value) {
      writer.number(tag);
      kind.write(writer, value);
    },
    read: (reader) => kind.read(reader),
  };
}

/** A field with an optional nested message. */
export function nested<T>(number: number, type: Message<T>): Field<T | undefined> {
  return field(number, type as Kind<T | undefined>, undefined);
}

/**
 * A repeated message field.
 *
 * @param limit The most items to decode. Two bytes on the wire can take a hundred in memory.
 */
export function repeated<T>(
  number: number,
  type: Message<T>,
  limit: number = Infinity,
): Field<readonly T[]> {
  return listOf(nested(number, type) as Field<T>, limit);
}

/** A repeated string field. */
export function repeatedText(number: number): Field<readonly string[]> {
  return listOf(field(number, text, ""), Infinity);
}

function listOf<T>(item: Field<T>, limit: number): Field<readonly T[]> {
  const empty: readonly T[] = [];
  return {
    tag: item.tag,
    empty,
    size: (values) => values.reduce((sum, value) => sum + item.size(value), 0),
    write(writer, values) {
      for (const value of values) item.write(writer, value);
    },
    read(reader, before) {
      if (before.length >= limit)
        throw new BackendError("too_large", `a repeated field has more than ${limit} items`);
      const values = before === empty ? [] : (before as T[]);
      values.push(item.read(reader, item.empty));
      return values;
    },
  };
}

/** Defines a message type from its fields. */
export function message<T extends object>(fields: {
  readonly [Name in keyof T]: Field<T[Name]>;
}): Message<T> {
  const all = Object.entries<Field<unknown>>(fields).map(([name, known]) => ({ name, known }));
  const byNumber = new Map(all.map((each) => [each.known.tag >>> 3, each]));
  const empty = Object.fromEntries(all.map(({ name, known }) => [name, known.empty]));

  const sizeOfFields = (value: Draft<T>): number => {
    let size = 0;
    for (const { name, known } of all) {
      const each = (value as Readonly<Record<string, unknown>>)[name];
      if (each !== undefined && each !== known.empty) size += known.size(each);
    }
    return size;
  };
  const writeFields = (writer: Writer, value: Draft<T>): void => {
    for (const { name, known } of all) {
      const each = (value as Readonly<Record<string, unknown>>)[name];
      if (each !== undefined && each !== known.empty) known.write(writer, each);
    }
  };
  const readFields = (reader: Reader): T => {
    const result: Record<string, unknown> = { ...empty };
    while (reader.at < reader.end) {
      const tag = reader.number();
      if (tag < 8 || tag > maxTag) throw malformed("a field number is out of range");
      const found = byNumber.get(tag >>> 3);
      if (found === undefined) reader.skip(tag & 7);
      else if (found.known.tag !== tag) throw malformed(`${found.name} has the wrong wire type`);
      else result[found.name] = found.known.read(reader, result[found.name]);
    }
    return result as T;
  };
  return {
    wireType: wireTypes.delimited,
    encode(value, prefix = 0) {
      const writer = new Writer(Buffer.allocUnsafe(prefix + sizeOfFields(value)), prefix);
      writeFields(writer, value);
      return writer.bytes;
    },
    decode: (bytes) => readFields(new Reader(bytes)),
    size: (value) => delimitedSize(sizeOfFields(value)),
    write(writer, value) {
      writer.number(sizeOfFields(value));
      writeFields(writer, value);
    },
    read(reader) {
      const outerEnd = reader.end;
      const length = reader.length();
      reader.end = reader.at + length;
      const value = readFields(reader);
      reader.end = outerEnd;
      return value as Draft<T>;
    },
  };
}
