/** Reads and writes the primitives of the Protocol Buffers wire format. */
import { Buffer } from "node:buffer";
import { BackendError } from "../../contract/index.ts";
/** The last three bits of a tag. */
export declare const wireTypes: {
    readonly varint: 0;
    readonly fixed64: 1;
    readonly delimited: 2;
    readonly fixed32: 5;
};
/** The error for bytes that are not a valid message. */
export declare function malformed(problem: string): BackendError;
/** A position in encoded bytes. */
export declare class Reader {
    #private;
    /** The outermost message. */
    readonly bytes: Buffer;
    /** The offset of the next byte. */
    at: number;
    /** The end of the innermost message. */
    end: number;
    constructor(bytes: Uint8Array);
    /** Reads a signed 64-bit integer. Beyond 2^53 it is rounded. */
    number(): number;
    /** Reads a signed 64-bit integer exactly. */
    bigint(): bigint;
    /** Reads a length, and checks that this many bytes follow. */
    length(): number;
    /** Moves past a length and its content. Returns the offset at which the content starts. */
    delimited(): number;
    /** Moves past the value of an unknown field. */
    skip(wireType: number): void;
}
/** The number of bytes that {@link Writer.number} writes. */
export declare function numberSize(value: number): number;
/** The number of bytes that {@link Writer.bigint} writes. */
export declare function bigintSize(value: bigint): number;
/** Fills a buffer whose size was computed beforehand. */
export declare class Writer {
    /** The output. */
    readonly bytes: Buffer;
    /** The offset of the next byte. */
    at: number;
    constructor(bytes: Buffer, at: number);
    /** Writes a safe integer. */
    number(value: number): void;
    /** Writes a 64-bit integer. */
    bigint(value: bigint): void;
    /** Writes bytes without their length. */
    raw(bytes: Uint8Array): void;
}
//# sourceMappingURL=wire.d.ts.map