/** The native form of one resource: CBOR `{ref, format?, payload}`. */

import type { ResourceFormat, ResourceRef } from "../contract/index.ts";
import { bytesHere, encodeUpToBytes } from "./cbor-writer.ts";
import { locateEnvelope, payloadAt } from "./envelope-reader.ts";
import { wireReference } from "./wire-reference.ts";

/** A resource's body together with its reference. This is the unit of storage and transfer. */
export interface Envelope {
  /** The resource that the payload belongs to. */
  readonly ref: ResourceRef;
  /** The payload's format. If it is missing, `detectFormat` can work it out. */
  readonly format?: ResourceFormat;
  /** The body, byte for byte as it was applied. */
  readonly payload: Uint8Array;
}

/**
 * Encodes an envelope as deterministic CBOR.
 *
 * @example
 * encodeEnvelope({ ref: { kind: "Pod", name: "nginx" }, format: "yaml", payload });
 */
export function encodeEnvelope({ ref, format, payload }: Envelope): Uint8Array {
  const fields = {
    ref: wireReference(ref),
    ...(format === undefined ? {} : { format: format.toWellFormed() }),
    payload: bytesHere,
  };
  const { length } = payload;
  const bytes = encodeUpToBytes(fields, length, length);
  bytes.set(payload, bytes.length - length);
  return bytes;
}

/**
 * Decodes an envelope in any well-formed CBOR encoding. The payload may be a view of `bytes`. The
 * reference is not validated; use `checkReference` for that.
 *
 * @throws BackendError `corrupt`, with the byte offset if it is known.
 */
export function decodeEnvelope(bytes: Uint8Array): Envelope {
  const envelope = locateEnvelope(bytes);
  const { ref, format } = envelope;
  const payload = payloadAt(bytes, envelope);
  return format === undefined ? { ref, payload } : { ref, format, payload };
}
