/** A CBOR reader for untrusted input with a known schema. */
/**
 * A pull reader that accepts every well-formed encoding, including indefinite lengths, non-minimal
 * heads and tag 64 on byte strings. It throws `corrupt`, with the byte offset, for malformed input,
 * duplicate keys, other tags, invalid UTF-8, trailing bytes and excessive depth. It runs in linear
 * time and never allocates more than the input could hold, whatever a length field says.
 *
 * cbor-x is not used for reading. It accepts duplicate keys, dates, records and invalid UTF-8,
 * rejects indefinite-length strings, and overflows the stack on deep input.
 */
export declare class CborReader {
    #private;
    /** The offset of the next item. Callers may only reset it to an earlier value, to backtrack. */
    offset: number;
    /**
     * @param origin Added to the offsets in error messages when `bytes` is part of a larger input.
     */
    constructor(bytes: Uint8Array, origin?: number);
    /**
     * Reads a map. `visit` must read the value after each key. Non-text keys are passed with a NUL
     * prefix.
     */
    readMap(what: string, visit: (key: string) => void): void;
    /** Reads an array; `visit` must read each item. */
    readArray(what: string, visit: (index: number) => void): void;
    /**
     * Consumes `expected[start..end]` if the input continues with exactly those bytes. This gives
     * callers a fast path for the canonical encoding.
     */
    skipIf(expected: Uint8Array, start?: number, end?: number): boolean;
    /**
     * Reads a text string. If it equals `likely`, returns that string instead of allocating a new
     * one.
     */
    readText(what: string, likely?: string): string;
    /** Reads a text string or null. CBOR's undefined counts as null. */
    readTextOrNull(what: string, likely?: string): string | null;
    /**
     * Reads bytes encoded as a byte string, a byte string with tag 64, or an array of integers.
     * Returns a view of the input if they are contiguous there, and otherwise a copy.
     */
    readBytes(what: string): Uint8Array;
    /**
     * Skips a definite-length byte string and returns the offset of its content, which ends at
     * `offset`. For any other encoding, consumes nothing and returns -1. This is cheaper than
     * creating a view.
     */
    skipBytes(): number;
    /** Validates and skips one value of any type. */
    skipValue(): void;
    /** Fails if any input remains. */
    end(): void;
    /** Throws `corrupt` with the offset of the most recent item. */
    fail(reason: string): never;
}
//# sourceMappingURL=cbor-reader.d.ts.map