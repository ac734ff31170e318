/** Extra members of an envelope. */

import { decode, encode } from "cborg";
import { expect, test } from "vitest";
import { encodeEnvelopeWithMember, readEnvelopeMember } from "../../src/codec/envelope-member.ts";
import { decodeEnvelope, encodeEnvelope } from "../../src/codec/index.ts";

const plain = { ref: { kind: "Pod", name: "web" }, payload: Uint8Array.of(1, 2, 3) };
const member = Uint8Array.of(9, 8);

test.each([plain, { ...plain, format: "json" }])(
  "an envelope with a member is deterministic CBOR, and reads as one without",
  (envelope) => {
    const bytes = encodeEnvelopeWithMember(envelope, "etcd", member);
    expect(new Uint8Array(encode(decode(bytes)))).toEqual(bytes);
    expect(decodeEnvelope(bytes)).toEqual(envelope);
    expect(readEnvelopeMember(bytes, "etcd")).toEqual(member);
  },
);

test("an absent member is undefined", () => {
  expect(readEnvelopeMember(encodeEnvelope(plain), "etcd")).toBeUndefined();
});
