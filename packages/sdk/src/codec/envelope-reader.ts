/** Reads envelopes, with a fast path for the canonical encoding. */

import { BackendError, type ResourceFormat, type ResourceRef } from "../contract/index.ts";
import { CborReader } from "./cbor-reader.ts";
import { encodeText } from "./cbor-writer.ts";
import {
  readRepeatedReference,
  readWireReference,
  type EncodedReference,
} from "./wire-reference.ts";

/** A parsed envelope with the position of its payload instead of the payload itself. */
export interface LocatedEnvelope {
  readonly ref: ResourceRef;
  readonly format: ResourceFormat | undefined;
  /** The payload's offset, or -1 if it is not contiguous in the envelope. */
  readonly payloadStart: number;
  readonly payloadLength: number;
}

/**
 * Parses an envelope like `decodeEnvelope`, but only locates the payload.
 *
 * @param likely If the envelope's reference has the same encoding, `likely.ref` is returned instead
 *   of a new object. Its strings must therefore be safe to keep in memory.
 */
export function locateEnvelope(bytes: Uint8Array, likely?: EncodedReference): LocatedEnvelope {
  const reader = new CborReader(bytes);
  const envelope = locateCanonical(reader, likely) ?? locateAny(reader);
  reader.end();
  return envelope;
}

/** Returns the payload of a valid envelope: a view if it is contiguous, and otherwise a copy. */
export function payloadAt(
  bytes: Uint8Array,
  { payloadStart, payloadLength }: Pick<LocatedEnvelope, "payloadStart" | "payloadLength">,
): Uint8Array {
  if (payloadStart !== -1) return bytes.subarray(payloadStart, payloadStart + payloadLength);
  const reader = new CborReader(bytes);
  let payload = new Uint8Array();
  reader.readMap("the envelope", (key) => {
    if (key === "payload") payload = new Uint8Array(reader.readBytes("payload"));
    else reader.skipValue();
  });
  return payload;
}

/**
 * The fast path for the canonical encoding, whose keys have a fixed order. For any other encoding,
 * consumes nothing and returns undefined.
 */
function locateCanonical(
  reader: CborReader,
  likely: EncodedReference | undefined,
): LocatedEnvelope | undefined {
  const start = reader.offset;
  if (reader.skipIf(startWithFormat)) {
    const ref = readRepeatedReference(reader, likely);
    if (reader.skipIf(formatKey)) {
      const format = reader.readTextOrNull("format", "yaml");
      if (reader.skipIf(payloadKey)) return located(reader, ref, format);
    }
  } else if (reader.skipIf(startWithoutFormat)) {
    const ref = readRepeatedReference(reader, likely);
    if (reader.skipIf(payloadKey)) return located(reader, ref, null);
  }
  reader.offset = start;
  return undefined;
}

/** Locates the payload at the reader's position and builds the result. */
function located(
  reader: CborReader,
  ref: ResourceRef,
  label: ResourceFormat | null,
): LocatedEnvelope {
  const format = label ?? undefined;
  const payloadStart = reader.skipBytes();
  if (payloadStart === -1) {
    return { ref, format, payloadStart, payloadLength: reader.readBytes("payload").length };
  }
  return { ref, format, payloadStart, payloadLength: reader.offset - payloadStart };
}

const startWithFormat = Uint8Array.of(0xa3, ...encodeText("ref"));
const startWithoutFormat = Uint8Array.of(0xa2, ...encodeText("ref"));
const formatKey = encodeText("format");
const payloadKey = encodeText("payload");

function locateAny(reader: CborReader): LocatedEnvelope {
  let ref: ResourceRef | undefined;
  let format: ResourceFormat | null = null;
  let payloadStart = -1;
  let payloadLength: number | undefined;
  reader.readMap("the envelope", (key) => {
    if (key === "ref") ref = readWireReference(reader);
    else if (key === "format") format = reader.readTextOrNull("format");
    else if (key === "payload") {
      payloadStart = reader.skipBytes();
      payloadLength =
        payloadStart === -1 ? reader.readBytes("payload").length : reader.offset - payloadStart;
    } else reader.skipValue();
  });
  if (ref === undefined) throw new BackendError("corrupt", "the envelope has no ref");
  if (payloadLength === undefined) throw new BackendError("corrupt", "the envelope has no payload");
  return { ref, format: format ?? undefined, payloadStart, payloadLength };
}
