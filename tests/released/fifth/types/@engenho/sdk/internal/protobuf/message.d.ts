/**
 * A minimal Protocol Buffers codec for etcd's messages. A message is defined by a table of fields.
 * Unknown fields are skipped, for compatibility with later etcd versions.
 */
import { Buffer } from "node:buffer";
import { type Kind } from "./kinds.ts";
import { Reader, Writer } from "./wire.ts";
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
export type Draft<T> = T extends Uint8Array | bigint | boolean | number | string | undefined ? T : T extends readonly (infer E)[] ? readonly Draft<E>[] : {
    readonly [Name in keyof T]?: Draft<T[Name]>;
};
/** A message type, created by {@link message}. */
export interface Message<T> extends Kind<Draft<T>> {
    /** Encodes a message after `prefix` bytes, which the caller must fill. */
    encode(value: Draft<T>, prefix?: number): Buffer;
    /** Throws `corrupt`, or `too_large` if a repeated field exceeds its limit. */
    decode(bytes: Uint8Array): T;
}
/** A field with one value. */
export declare function field<T>(number: number, kind: Kind<T>, empty: T): Field<T>;
/** A field with an optional nested message. */
export declare function nested<T>(number: number, type: Message<T>): Field<T | undefined>;
/**
 * A repeated message field.
 *
 * @param limit The most items to decode. Two bytes on the wire can take a hundred in memory.
 */
export declare function repeated<T>(number: number, type: Message<T>, limit?: number): Field<readonly T[]>;
/** A repeated string field. */
export declare function repeatedText(number: number): Field<readonly string[]>;
/** Defines a message type from its fields. */
export declare function message<T extends object>(fields: {
    readonly [Name in keyof T]: Field<T[Name]>;
}): Message<T>;
//# sourceMappingURL=message.d.ts.map