/**
 * Extra members of an envelope. Backends store them with the resource and do not interpret them.
 */

import { CborReader } from "./cbor-reader.ts";
import { bytesHere, encodeUpToBytes } from "./cbor-writer.ts";
import type { Envelope } from "./envelope.ts";
import { wireReference } from "./wire-reference.ts";

/**
 * Encodes an envelope with one more member, a byte string. The payload comes last.
 *
 * @param name Four or five ASCII letters, which deterministic CBOR sorts between `ref` and
 *   `format`.
 */
export function encodeEnvelopeWithMember(
  { ref, format, payload }: Envelope,
  name: string,
  value: Uint8Array,
): Uint8Array {
  const wire = wireReference(ref);
  const fields =
    format === undefined
      ? { ref: wire, [name]: value, payload: bytesHere }
      : { ref: wire, [name]: value, format, payload: bytesHere };
  const { length } = payload;
  const bytes = encodeUpToBytes(fields, length, length);
  bytes.set(payload, bytes.length - length);
  return bytes;
}

/**
 * Returns an extra member of an envelope, or undefined if it has none of that name.
 *
 * @throws BackendError `corrupt`, also if the member is not a byte string.
 */
export function readEnvelopeMember(envelope: Uint8Array, name: string): Uint8Array | undefined {
  const reader = new CborReader(envelope);
  let value: Uint8Array | undefined;
  reader.readMap("the envelope", (key) => {
    if (key === name) value = reader.readBytes(name);
    else reader.skipValue();
  });
  return value;
}
