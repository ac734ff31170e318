/** A CBOR reader for untrusted input with a known schema. */

import { BackendError } from "../contract/index.ts";

/** The maximum nesting depth of a skipped value. */
const maxDepth = 64;

/** The tag of a byte string that is an array of unsigned 8-bit integers (RFC 8746). */
const uint8ArrayTag = 64;

const indefinite = -1;
const strictUtf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

const majorType = {
  unsigned: 0,
  negative: 1,
  bytes: 2,
  text: 3,
  array: 4,
  map: 5,
  tag: 6,
  simple: 7,
} as const;

/**
 * A pull reader that accepts every well-formed encoding, including indefinite lengths, non-minimal
 * heads and tag 64 on byte strings. It throws `corrupt`, with the byte offset, for malformed input,
 * duplicate keys, other tags, invalid UTF-8, trailing bytes and excessive depth. It runs in linear
 * time and never allocates more than the input could hold, whatever a length field says.
 *
 * cbor-x is not used for reading. It accepts duplicate keys, dates, records and invalid UTF-8,
 * rejects indefinite-length strings, and overflows the stack on deep input.
 */
export class CborReader {
  /** The offset of the next item. Callers may only reset it to an earlier value, to backtrack. */
  offset = 0;
  readonly #bytes: Uint8Array;
  /** The major type and argument (or `indefinite`) of the most recent head. */
  #major: number = majorType.unsigned;
  #argument = 0;
  /** The offset of the most recent head, for error messages. */
  #headOffset = 0;
  readonly #origin: number;
  readonly #cutShort: string | undefined;

  /**
   * @param origin Added to the offsets in error messages when `bytes` is part of a larger input.
   * @param cutShort The reason to give if the input ends too early.
   */
  constructor(bytes: Uint8Array, origin: number = 0, cutShort?: string) {
    this.#cutShort = cutShort;
    this.#origin = origin;
    this.#bytes = bytes;
  }

  /**
   * Reads a map. `visit` must read the value after each key. Non-text keys are passed with a NUL
   * prefix.
   */
  readMap(what: string, visit: (key: string) => void): void {
    this.#readHead();
    if (this.#major !== majorType.map) this.fail(`${what} is not a map`);
    const count = this.#argument;
    const seen = new Set<string>();
    for (let i = 0; this.#hasNext(count, i); i++) {
      visit(this.#readKey(seen));
    }
  }

  /** Reads an array; `visit` must read each item. */
  readArray(what: string, visit: (index: number) => void): void {
    this.#readHead();
    if (this.#major !== majorType.array) this.fail(`${what} is not an array`);
    const count = this.#argument;
    for (let i = 0; this.#hasNext(count, i); i++) visit(i);
  }

  /** Reads only the head of an array, and returns whether an item follows. */
  enterArray(what: string): boolean {
    this.#readHead();
    if (this.#major !== majorType.array) this.fail(`${what} is not an array`);
    return this.#hasNext(this.#argument, 0);
  }

  /**
   * Consumes `expected[start..end]` if the input continues with exactly those bytes. This gives
   * callers a fast path for the canonical encoding.
   */
  skipIf(expected: Uint8Array, start: number = 0, end: number = expected.length): boolean {
    const shift = this.offset - start;
    for (let i = start; i < end; i++) {
      if (this.#bytes[shift + i] !== expected[i]) return false;
    }
    this.offset = shift + end;
    return true;
  }

  /**
   * Reads a text string. If it equals `likely`, returns that string instead of allocating a new
   * one.
   */
  readText(what: string, likely?: string): string {
    if (likely !== undefined && this.#skipText(likely)) return likely;
    this.#readHead();
    if (this.#major !== majorType.text) this.fail(`${what} is not text`);
    return this.#textBody();
  }

  /** Reads a text string or null. CBOR's undefined counts as null. */
  readTextOrNull(what: string, likely?: string): string | null {
    const head = this.#bytes[this.offset];
    if (head !== 0xf6 && head !== 0xf7) return this.readText(what, likely);
    this.offset++;
    return null;
  }

  /**
   * Reads bytes encoded as a byte string, a byte string with tag 64, or an array of integers.
   * Returns a view of the input if they are contiguous there, and otherwise a copy.
   */
  readBytes(what: string): Uint8Array {
    this.#readHead();
    if (this.#major === majorType.tag) this.#taggedBytes();
    if (this.#major === majorType.bytes) return this.#bytesBody();
    if (this.#major !== majorType.array) this.fail(`${what} is not bytes`);
    return this.#integersBody(what);
  }

  /**
   * Skips a definite-length byte string and returns the offset of its content, which ends at
   * `offset`. For any other encoding, consumes nothing and returns -1. This is cheaper than
   * creating a view.
   */
  skipBytes(): number {
    const start = this.offset;
    const head = this.#bytes[start] ?? 0xff;
    if (head >> 5 !== majorType.bytes || head === 0x5f) return -1;
    this.#readHead();
    this.#advance(this.#argument);
    return this.offset - this.#argument;
  }

  /** Validates and skips one value of any type. */
  skipValue(): void {
    const open: Container[] = [];
    do {
      this.#skipItem(open);
      while (open.length > 0 && !this.#enterNext(open.at(-1) as Container)) open.pop();
    } while (open.length > 0);
  }

  /** Fails if any input remains. */
  end(): void {
    if (this.offset < this.#bytes.length) {
      this.#headOffset = this.offset;
      this.fail("unexpected bytes after the end of the value");
    }
  }

  /** Skips a scalar item, or pushes a container onto `open`. */
  #skipItem(open: Container[]): void {
    this.#readHead();
    switch (this.#major) {
      case majorType.bytes:
      case majorType.text:
        this.#skipString(this.#major);
        return;
      case majorType.tag:
        this.#taggedBytes();
        this.#skipString(majorType.bytes);
        return;
      case majorType.array:
      case majorType.map: {
        if (open.length === maxDepth) this.fail(`values are nested more than ${maxDepth} deep`);
        const isMap = this.#major === majorType.map;
        open.push({ count: this.#argument, index: 0, isMap, keys: undefined });
      }
    }
  }

  /** Whether a container has another value. For a map, also consumes the key. */
  #enterNext(container: Container): boolean {
    if (!this.#hasNext(container.count, container.index)) return false;
    container.index++;
    // Create the Set lazily: an empty map is one byte of input, but a Set costs about 200.
    if (container.isMap) this.#readKey((container.keys ??= new Set()));
    return true;
  }

  /** Reads a map key and rejects a duplicate, even one that is encoded differently. */
  #readKey(seen: Set<string>): string {
    const key = this.#keyIdentity();
    if (seen.has(key)) this.fail("duplicate map key");
    seen.add(key);
    return key;
  }

  #keyIdentity(): string {
    this.#readHead();
    switch (this.#major) {
      case majorType.text: {
        const text = this.#textBody();
        return text.startsWith("\0") ? `\0text ${text}` : text;
      }
      case majorType.unsigned:
        return `\0integer ${this.#exactArgument()}`;
      case majorType.negative:
        return `\0integer -1-${this.#exactArgument()}`;
      case majorType.bytes:
        return `\0bytes ${this.#bytesBody().join()}`;
      default:
        return this.fail("a map key must be text, an integer or bytes");
    }
  }

  /** The exact argument of the most recent head. `#argument` is rounded above 2^53. */
  #exactArgument(): bigint | number {
    if (Number.isSafeInteger(this.#argument)) return this.#argument;
    const view = new DataView(this.#bytes.buffer, this.#bytes.byteOffset);
    return view.getBigUint64(this.#headOffset + 1);
  }

  /**
   * Whether a container has an item at `index`. Consumes the break that ends an indefinite-length
   * container.
   */
  #hasNext(count: number, index: number): boolean {
    if (count !== indefinite) return index < count;
    if (this.#bytes[this.offset] !== 0xff) return true;
    this.offset++;
    return false;
  }

  #textBody(): string {
    if (this.#argument !== indefinite) {
      const start = this.offset;
      this.#advance(this.#argument);
      return this.#utf8(this.#bytes, start, this.offset);
    }
    // Each chunk must be valid by itself (RFC 8949 §3.2.3).
    const check: VisitBytes = (start, end) => this.#checkUtf8(start, end);
    const whole = this.#joinChunks(majorType.text, check);
    return this.#utf8(whole, 0, whole.length);
  }

  /** Consumes `expected` if it is short ASCII and comes next in its minimal encoding. */
  #skipText(expected: string): boolean {
    const { length } = expected;
    const start = this.offset + 1;
    if (length >= 24 || this.#bytes[this.offset] !== ((majorType.text << 5) | length)) return false;
    for (let i = 0; i < length; i++) {
      const unit = expected.charCodeAt(i);
      if (unit > 127 || this.#bytes[start + i] !== unit) return false;
    }
    this.offset = start + length;
    return true;
  }

  #bytesBody(): Uint8Array {
    if (this.#argument !== indefinite) return this.#take(this.#argument);
    return this.#joinChunks(majorType.bytes, ignoreBytes);
  }

  /**
   * Skips a string's content without allocating a view. The input could hold one string per byte.
   */
  #skipString(major: number): void {
    const check: VisitBytes =
      major === majorType.text ? (start, end) => this.#checkUtf8(start, end) : ignoreBytes;
    if (this.#argument === indefinite) {
      this.#forEachChunk(major, check);
      return;
    }
    const start = this.offset;
    this.#advance(this.#argument);
    check(start, this.offset);
  }

  /**
   * Joins an indefinite-length string in two passes, to avoid a list that could have one chunk per
   * input byte.
   */
  #joinChunks(major: number, check: VisitBytes): Uint8Array {
    const begin = this.offset;
    let length = 0;
    this.#forEachChunk(major, (start, end) => {
      check(start, end);
      length += end - start;
    });
    this.offset = begin;
    const whole = new Uint8Array(length);
    let position = 0;
    this.#forEachChunk(major, (start, end) => {
      if (end - start > 64) whole.set(this.#bytes.subarray(start, end), position);
      else for (let i = start; i < end; i++) whole[position + i - start] = this.#bytes[i] ?? 0;
      position += end - start;
    });
    return whole;
  }

  /** Visits each chunk of an indefinite-length string and consumes the final break. */
  #forEachChunk(major: number, visit: VisitBytes): void {
    while (this.#hasNext(indefinite, 0)) {
      this.#readHead();
      if (this.#major !== major || this.#argument === indefinite) {
        this.fail("an indefinite-length string has a chunk of another type");
      }
      const start = this.offset;
      this.#advance(this.#argument);
      visit(start, this.offset);
    }
  }

  /** Rejects invalid UTF-8. Pure ASCII, the common case, skips the decoder. */
  #checkUtf8(start: number, end: number): void {
    for (let i = start; i < end; i++) {
      if ((this.#bytes[i] ?? 0) > 127) {
        this.#utf8(this.#bytes, start, end);
        return;
      }
    }
  }

  /** Checks that the current tag is 64 and reads the head of the byte string after it. */
  #taggedBytes(): void {
    const tag = this.#argument;
    if (tag !== uint8ArrayTag) this.fail(`unsupported tag ${tag}`);
    this.#readHead();
    if (this.#major !== majorType.bytes) this.fail("tag 64 must be followed by a byte string");
  }

  #integersBody(what: string): Uint8Array {
    const isIndefinite = this.#argument === indefinite;
    const count = isIndefinite ? this.#countIntegers(what) : this.#argument;
    const integers = new Uint8Array(count);
    for (let i = 0; i < count; i++) integers[i] = this.#byteValue(what);
    if (isIndefinite) this.offset++;
    return integers;
  }

  /** Counts the integers in an indefinite-length array without consuming them. */
  #countIntegers(what: string): number {
    const start = this.offset;
    let count = 0;
    for (; this.#bytes[this.offset] !== 0xff; count++) this.#byteValue(what);
    this.offset = start;
    return count;
  }

  #byteValue(what: string): number {
    // Fast path for small integers. serde writes bytes as integer arrays, so a 1 MiB payload has a
    // million items.
    const head = this.#bytes[this.offset] ?? 0xff;
    if (head < 24) {
      this.offset++;
      return head;
    }
    this.#readHead();
    if (this.#major !== majorType.unsigned)
      this.fail(`${what} is an array of something other than integers`);
    if (this.#argument > 255) this.fail(`${what} has an integer above 255`);
    return this.#argument;
  }

  #utf8(bytes: Uint8Array, start: number, end: number): string {
    const text = asciiText(bytes, start, end);
    if (text !== undefined) return text;
    try {
      return strictUtf8.decode(bytes.subarray(start, end));
    } catch {
      return this.fail("a text string is not valid UTF-8");
    }
  }

  #take(length: number): Uint8Array {
    const start = this.offset;
    this.#advance(length);
    return this.#bytes.subarray(start, this.offset);
  }

  #advance(length: number): void {
    this.offset += length;
    if (this.offset > this.#bytes.length) this.fail(this.#cutShort ?? "unexpected end of input");
  }

  /** Reads a head into `#major` and `#argument`. */
  #readHead(): void {
    this.#headOffset = this.offset;
    const head = this.#bytes[this.offset];
    if (head === undefined) this.fail(this.#cutShort ?? "unexpected end of input");
    this.offset++;
    this.#major = head >> 5;
    const info = head & 31;
    if (info < 24) this.#argument = info;
    else if (info < 28) this.#argument = this.#longArgument(1 << (info - 24));
    else if (info === 31 && this.#major >= majorType.bytes && this.#major <= majorType.map)
      this.#argument = indefinite;
    else
      this.fail(head === 0xff ? "expected a value, found a break" : "a head has a reserved value");
    if (this.#major === majorType.simple && info === 24 && this.#argument < 32) {
      this.fail("a simple value below 32 must be encoded in one byte");
    }
    const isCounted = this.#major === majorType.array || this.#major === majorType.map;
    if (isCounted && this.#argument > this.#bytes.length - this.offset) {
      this.fail(this.#cutShort ?? "a length exceeds the remaining input");
    }
  }

  #longArgument(size: number): number {
    const start = this.offset;
    this.#advance(size);
    let value = 0;
    for (let at = start; at < this.offset; at++) value = value * 256 + (this.#bytes[at] ?? 0);
    return value;
  }

  /** Throws `corrupt` with the offset of the most recent item. */
  fail(reason: string): never {
    throw new BackendError("corrupt", `${reason} (at byte ${this.#origin + this.#headOffset})`);
  }
}

/** Receives a range of the input. */
type VisitBytes = (start: number, end: number) => void;

const ignoreBytes: VisitBytes = () => {};

/** An array or map being skipped. */
interface Container {
  readonly count: number;
  index: number;
  readonly isMap: boolean;
  keys: Set<string> | undefined;
}

/** Longer strings are decoded by TextDecoder. */
const maxShortLength = 64;

/** One reusable array of code units per length, so that a string can be built in one call. */
const unitsOfLength = Array.from({ length: maxShortLength + 1 }, (_, length) =>
  Array.from({ length }, () => 0),
);

/**
 * Decodes short ASCII without the call overhead of TextDecoder. The string is built in one call
 * because concatenating characters creates a rope, which uses three times the memory.
 */
function asciiText(bytes: Uint8Array, start: number, end: number): string | undefined {
  const units = unitsOfLength[end - start];
  if (units === undefined) return undefined;
  for (let i = 0; i < units.length; i++) {
    const byte = bytes[start + i] ?? 0;
    if (byte > 127) return undefined;
    units[i] = byte;
  }
  return String.fromCharCode.apply(null, units);
}
