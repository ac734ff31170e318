/** The Protocol Buffers codec. */

import { describe, expect, test } from "vitest";
import {
  binaryText,
  bytes,
  bytesInPieces,
  field,
  int64,
  integer,
  message,
  nested,
  repeated,
  text,
} from "../../src/internal/protobuf/index.ts";

const inner = message<{ readonly count: bigint }>({ count: field(1, int64, 0n) });
const outer = message<{
  readonly name: string;
  readonly one: { readonly count: bigint } | undefined;
  readonly many: readonly { readonly count: bigint }[];
  readonly raw: Uint8Array;
}>({
  name: field(2, text, ""),
  one: nested(3, inner),
  many: repeated(16, inner),
  raw: field(5, bytes, new Uint8Array()),
});

const hex = (encoded: Uint8Array): string => Buffer.from(encoded).toString("hex");

describe("a message", () => {
  test("is encoded field by field as the specification requires", () => {
    expect(hex(outer.encode({ name: "testing" }))).toBe("120774657374696e67");
    expect(hex(outer.encode({ one: { count: 150n } }))).toBe("1a03089601");
    expect(hex(outer.encode({ many: [{ count: 1n }, {}] }))).toBe("8201020801820100");
    expect(hex(outer.encode({}))).toBe("");
    expect(hex(outer.encode({ one: {} }))).toBe("1a00");
  });

  test("round-trips, including integers too large for a number", () => {
    const value = {
      name: "é",
      one: { count: -1n },
      many: [{ count: 2n ** 62n }, { count: 0n }],
      raw: new Uint8Array([0, 255]),
    };
    expect(outer.decode(outer.encode(value))).toEqual(value);
    expect(outer.decode(new Uint8Array())).toEqual({
      name: "",
      one: undefined,
      many: [],
      raw: new Uint8Array(),
    });
  });

  test("encodes to the same bytes however its value is chunked", () => {
    const inPieces = message<{ readonly raw: readonly Uint8Array[] }>({
      raw: field(5, bytesInPieces, []),
    });
    const pieces = [Uint8Array.of(1, 2), new Uint8Array(), new Uint8Array(300).fill(7)];
    const encoded = inPieces.encode({ raw: pieces });
    expect(hex(encoded)).toBe(hex(outer.encode({ raw: Buffer.concat(pieces) })));
    expect(Buffer.concat([...inPieces.decode(encoded).raw])).toEqual(Buffer.concat(pieces));
  });

  test("skips the fields of a later version", () => {
    const later = message<{ readonly extra: string; readonly name: string }>({
      extra: field(99, text, ""),
      name: field(2, text, ""),
    });
    expect(outer.decode(later.encode({ extra: "?", name: "n" }))).toMatchObject({ name: "n" });
  });

  test("that is truncated is an error", () => {
    const encoded = outer.encode({ name: "testing" });
    expect(() => outer.decode(encoded.subarray(0, -1))).toThrow("truncated");
  });

  test.each([0, 127, 128, 2 ** 32, 2 ** 49, 1_798_296_447_000_123, 2 ** 53 - 1, -1, -300])(
    "encodes the number %d as it does the bigint",
    (count) => {
      const plain = message<{ readonly count: number }>({ count: field(1, integer, 0) });
      const encoded = plain.encode({ count });
      expect(hex(encoded)).toBe(hex(inner.encode({ count: BigInt(count) })));
      expect(plain.decode(encoded)).toEqual({ count });
    },
  );

  test("reads any bytes as binary text", () => {
    const keyed = message<{ readonly key: string }>({ key: field(5, binaryText, "") });
    const encoded = outer.encode({ raw: Uint8Array.of(0, 0xc3, 0xff) });
    expect(keyed.decode(encoded)).toEqual({ key: "\0\xc3\xff" });
    expect(hex(keyed.encode({ key: "\0\xc3\xff" }))).toBe(hex(encoded));
  });

  test.each([
    ["a nested message that reads past its own end", "1a01089601"],
    ["a known field with another wire type", "1001"],
    ["the field number 0", "0001"],
    ["a group", "7b"],
    ["an integer of eleven bytes", "78ffffffffffffffffffff01"],
    ["a negative length", "12ffffffffffffffffff01"],
  ])("with %s is corrupt", (_, encoded) => {
    expect(() => outer.decode(Buffer.from(encoded, "hex"))).toThrow(
      expect.objectContaining({ code: "corrupt" }),
    );
  });

  test("with more items than a repeated field allows is too large", () => {
    const few = message({ many: repeated(16, inner, 2) });
    expect(few.decode(outer.encode({ many: [{}, {}] })).many).toHaveLength(2);
    expect(() => few.decode(outer.encode({ many: [{}, {}, {}] }))).toThrow(
      expect.objectContaining({ code: "too_large" }),
    );
  });

  test("that fails to encode does not corrupt the next one", () => {
    const broken = { name: "testing", many: [{ count: "none" as never }] };
    expect(() => outer.encode(broken)).toThrow("BigInt");
    expect(hex(outer.encode({ one: { count: 150n } }))).toBe("1a03089601");
  });

  test("decoded twice from one buffer shares no memory", () => {
    const encoded = outer.encode({ raw: new Uint8Array([1]) });
    const { raw } = outer.decode(encoded);
    encoded.fill(0);
    expect(raw).toEqual(new Uint8Array([1]));
  });
});
