/** The writer's output matches an independent deterministic CBOR encoder. */

import { decodeEnvelope, decodeSnapshot, encodeEnvelope, encodeSnapshot } from "@engenho/sdk";
import { encode } from "cborg";
import * as fc from "fast-check";
import { expect, test } from "vitest";

/** Well-formed, possibly empty text with characters of one to four bytes. */
const text = fc.string({ unit: "binary", maxLength: 300 }).map((value) => value.toWellFormed());
/** An empty namespace is read as no namespace. */
const notEmpty = text.filter((value) => value !== "");

const envelope = fc.record(
  {
    ref: fc.record(
      { kind: text, name: text, namespace: notEmpty },
      { requiredKeys: ["kind", "name"] },
    ),
    format: text,
    payload: fc.uint8Array({ maxLength: 300 }),
  },
  { requiredKeys: ["ref", "payload"] },
);

/** Encodes with cborg, whose key order is that of RFC 8949 §4.2.1. */
function asCborg({
  kind,
  name,
  namespace = null,
}: {
  kind: string;
  name: string;
  namespace?: string | null;
}) {
  return { kind, name, namespace };
}

function cborg(value: unknown): Uint8Array {
  return new Uint8Array(encode(value));
}

test("any envelope matches cborg's output and round-trips", async () => {
  await fc.assert(
    fc.property(envelope, (value) => {
      const bytes = encodeEnvelope(value);
      expect(bytes).toEqual(cborg({ ...value, ref: asCborg(value.ref) }));
      expect(decodeEnvelope(bytes)).toEqual(value);
    }),
  );
});

test("any snapshot matches cborg's output and round-trips", async () => {
  const entry = fc.record({ ref: envelope.map(({ ref }) => ref), envelope: fc.uint8Array() });
  await fc.assert(
    fc.property(fc.array(entry), (entries) => {
      const bytes = encodeSnapshot(entries);
      const inOrder = decodeSnapshot(bytes);
      expect(inOrder).toHaveLength(entries.length);
      expect(inOrder).toEqual(expect.arrayContaining(entries));
      expect(bytes).toEqual(cborg(inOrder.map((one) => [asCborg(one.ref), one.envelope])));
    }),
  );
});

test.each([0, 23, 24, 255, 256, 65_535, 65_536, 1_000_000])("a payload of %i bytes", (length) => {
  const value = { ref: { kind: "Pod", name: "a" }, payload: new Uint8Array(length).fill(7) };
  const bytes = encodeEnvelope(value);
  expect(Buffer.compare(bytes, cborg({ ...value, ref: asCborg(value.ref) }))).toBe(0);
  expect(bytes.byteLength).toBe(bytes.buffer.byteLength);
});

test("a lone surrogate is replaced as TextEncoder replaces it", () => {
  const broken = { kind: "a\ud800b", name: "\udc00", namespace: "\ud83d" };
  const bytes = encodeEnvelope({ ref: broken, payload: new Uint8Array() });
  const read = { kind: "a\ufffdb", name: "\ufffd", namespace: "\ufffd" };
  expect(decodeEnvelope(bytes).ref).toEqual(read);
});
