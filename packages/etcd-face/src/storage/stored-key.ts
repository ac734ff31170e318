/**
 * The stored form of a key: an envelope whose payload is the exact value. Its extra member `etcd`
 * holds etcd's KeyValue message without the value.
 */

import { BackendError, type Envelope, type ResourceRef } from "@engenho/sdk";
import { encodeEnvelopeWithMember, readEnvelopeMember } from "@engenho/sdk/internal";
import { keyValue, type KeyValue } from "../protocol/messages.ts";

const memberName = "etcd";

/**
 * Returns the envelope, and the version with its value as a view of the envelope.
 *
 * @param format Usually omitted: the SDK detects JSON when a reader asks, so a write parses
 *   nothing.
 */
export function encodeKey(
  ref: ResourceRef,
  { key, createRevision, modRevision, version, value, lease }: KeyValue,
  format: Envelope["format"],
): { readonly envelope: Uint8Array; readonly stored: KeyValue } {
  const member = keyValue.encode({ key, createRevision, modRevision, version, lease });
  const plain = format === undefined ? { ref, payload: value } : { ref, format, payload: value };
  const envelope = encodeEnvelopeWithMember(plain, memberName, member);
  const view = envelope.subarray(envelope.length - value.length);
  return { envelope, stored: { key, createRevision, modRevision, version, value: view, lease } };
}

/** Returns undefined for an envelope that another program wrote. */
export function decodeKey(envelope: Uint8Array, payload: Uint8Array): KeyValue | undefined {
  try {
    const member = readEnvelopeMember(envelope, memberName);
    if (member === undefined) return undefined;
    const fields = keyValue.decode(member);
    const isValid =
      fields.key !== "" &&
      [fields.createRevision, fields.modRevision, fields.version].every(isPositiveInteger);
    return isValid ? { ...fields, value: payload } : undefined;
  } catch (error) {
    if (BackendError.is(error, "corrupt")) return undefined;
    throw error;
  }
}

function isPositiveInteger(value: number): boolean {
  return Number.isSafeInteger(value) && value > 0;
}
