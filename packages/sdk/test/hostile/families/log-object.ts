/** The objects of an object store, mutated with and without a correct checksum. */

import { createHash } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { BackendError } from "../../../src/contract/index.ts";
import { decodeObject, encodeObject } from "../../../src/object-store/layout/object-codec.ts";
import type { Family, Verdict } from "../family.ts";
import { flawOfMessage, secret, traceOf } from "../flaw-of-error.ts";
import { mutateBytes, shorterBytes } from "../mutate-bytes.ts";
import { mutateText } from "../mutate-text.ts";
import type { Random } from "../random.ts";
import { showBytes } from "../show-bytes.ts";
import { jsonGrammar } from "./json.ts";

const key = "0000000000000002.commit";
const start = `{"key":"${key}","id":"b","history":["a"]`;
const grammar = {
  samples: [
    `${start},"parts":0,"changes":[{"kind":"A","name":"a","bytes":${secret.length}}]}\n${secret}`,
    `${start},"parts":0,"changes":[{"kind":"A","namespace":"n","name":"a"}]}\n`,
    `${start},"parts":3,"changes":[]}\n`,
  ],
  tokens: [...jsonGrammar.tokens, '"bytes":', '"revision":', '"changes":', "-1", "1e99", "\n"],
};

export const logObjectFamily: Family<Uint8Array> = {
  name: "log-object",
  weight: 20,
  make: makeObject,
  examine: examineObject,
  smaller: shorterBytes,
  show: showBytes,
};

function makeObject(random: Random): Uint8Array {
  const content = Buffer.from(mutateText(random, grammar));
  const checksum = createHash("sha256").update(content).digest("hex");
  const object = new Uint8Array(Buffer.concat([Buffer.from(`${checksum}\n`), content]));
  return random.chance(0.2) ? mutateBytes(random, object) : object;
}

function examineObject(bytes: Uint8Array): Verdict {
  try {
    const object = decodeObject(key, bytes);
    const again = decodeObject(key, encodeObject(object));
    const isSame = isDeepStrictEqual(again.changes, object.changes);
    return { result: "accepted", flaw: isSame ? undefined : "the changes do not round-trip" };
  } catch (error) {
    return BackendError.is(error, "corrupt")
      ? { result: error.code, flaw: flawOfMessage(error.message) }
      : { result: "untyped", flaw: `untyped: ${traceOf(error)}` };
  }
}
