/** The scalar types of a field. */
import { type Reader, type Writer } from "./wire.ts";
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
export declare function delimitedSize(length: number): number;
/** A 64-bit integer, exactly. */
export declare const int64: Kind<bigint>;
/** An integer or an enum as a number, which is cheaper than a bigint. Beyond 2^53 it is rounded. */
export declare const integer: Kind<number>;
/** A boolean. */
export declare const bool: Kind<boolean>;
/** A string in UTF-8. */
export declare const text: Kind<string>;
/** Bytes as a string with one character for each, so that `<` compares them in byte order. */
export declare const binaryText: Kind<string>;
/** Decoded as a view, which keeps the whole message in memory. */
export declare const bytesView: Kind<Uint8Array>;
/** Decoded as a copy, so that a small value does not keep the whole message in memory. */
export declare const bytes: Kind<Uint8Array>;
/** Bytes given as several chunks, which saves concatenating them before encoding. */
export declare const bytesInPieces: Kind<readonly Uint8Array[]>;
//# sourceMappingURL=kinds.d.ts.map