/** Mutated Protocol Buffers messages, as the etcd face and backend-raft read them. */

import { isDeepStrictEqual } from "node:util";
import type { BackendError } from "../../../src/contract/index.ts";
import { protobuf } from "../../../src/internal/index.ts";
import type { Family, Verdict } from "../family.ts";
import { flawOfError } from "../flaw-of-error.ts";
import { mutateBytes, shorterBytes } from "../mutate-bytes.ts";
import { showBytes } from "../show-bytes.ts";

const { binaryText, bool, bytes, field, int64, message, nested, repeated } = protobuf;

const inner = message({
  key: field(1, binaryText, ""),
  revision: field(2, int64, 0n),
  value: field(5, bytes, new Uint8Array()),
});
const outer = message({
  one: nested(1, inner),
  isSet: field(2, bool, false),
  many: repeated(64, inner, 4),
});

const item = { key: "/registry/pods/\xff", revision: 2n ** 51n, value: new Uint8Array(24) };
const sample = outer.encode({ one: item, isSet: true, many: [item, { revision: -1n }, {}] });
const codes = new Set(["corrupt", "too_large"]);

export const protobufFamily: Family<Uint8Array> = {
  name: "protobuf",
  weight: 40,
  make: (random) => mutateBytes(random, new Uint8Array(sample)),
  examine,
  smaller: shorterBytes,
  show: showBytes,
};

function examine(input: Uint8Array): Verdict {
  let decoded: ReturnType<typeof outer.decode>;
  try {
    decoded = outer.decode(input);
  } catch (error) {
    return { result: (error as BackendError).code, flaw: flawOfError(error, codes) };
  }
  const isStable = isDeepStrictEqual(outer.decode(outer.encode(decoded)), decoded);
  return { result: "accepted", flaw: isStable ? undefined : "changes when it is encoded again" };
}
