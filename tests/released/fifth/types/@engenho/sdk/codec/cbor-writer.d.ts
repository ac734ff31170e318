/**
 * Writes deterministic CBOR (RFC 8949 §4.2.1). Uses cbor-x for everything except long byte strings.
 */
import type { Steps } from "./steps.ts";
/** The value types used in envelopes and snapshots. */
export type WireValue = string | null | Uint8Array | readonly WireValue[] | {
    readonly [key: string]: WireValue;
};
/** Encodes one text string. */
export declare function encodeText(text: string): Uint8Array;
/** Encodes the head of an array with `count` items. */
export declare function encodeArrayHead(count: number): Uint8Array;
/**
 * The placeholder for the byte string that {@link encodeUpToBytes} omits. Like an empty byte
 * string, it encodes as one byte.
 */
export declare const bytesHere: null;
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
export declare function encodeUpToBytes(value: WireValue, length: number, room?: number): Uint8Array;
/** Concatenates byte arrays into a new array of exactly their total size. */
export declare function joinSteps(pieces: readonly Uint8Array[]): Steps<Uint8Array>;
//# sourceMappingURL=cbor-writer.d.ts.map