/** One resource as the cache holds it. */

import {
  BackendError,
  type ResourceFormat,
  type ResourceRef,
  type Revision,
} from "../../contract/index.ts";
import { locateEnvelope, payloadAt } from "../../codec/envelope-reader.ts";
import { encodeEnvelope } from "../../codec/index.ts";
import type { EncodedReference } from "../../codec/wire-reference.ts";
import { equalReferences, formatReference } from "../../reference/index.ts";

/**
 * A change creates a new entry, so lists and replays can share entries. A store may have hundreds
 * of thousands, and each Uint8Array costs memory, so an entry holds one array and the payload's
 * offset in it.
 */
export interface Entry extends Draft {
  readonly revision: Revision;
  /** Cached on first read. Formatting it each time would be a fifth of the cost of a read. */
  position?: string;
}

/** An entry that has no revision yet. */
export interface Draft {
  readonly ref: ResourceRef;
  readonly envelope: Uint8Array;
  /** The payload's format, if the envelope declares one. */
  readonly format: ResourceFormat | undefined;
  /** The payload's offset in the envelope, or -1 if it is not contiguous there. */
  readonly payloadStart: number;
  readonly payloadLength: number;
}

/** Combines a draft and a revision. */
export function entryOf(draft: Draft, revision: Revision): Entry {
  const { ref, envelope, format, payloadStart, payloadLength } = draft;
  // List the fields: V8 allocates a larger object for a spread.
  return { ref, envelope, format, payloadStart, payloadLength, revision };
}

/** Returns the payload: a view of the envelope if it is contiguous there, and otherwise a copy. */
export function payloadOf(draft: Draft): Uint8Array {
  return payloadAt(draft.envelope, draft);
}

/** Returns a copy of the payload. */
export function copyOfPayload(draft: Draft): Uint8Array {
  const { envelope, payloadStart, payloadLength } = draft;
  // This runs for every watch event, so avoid an intermediate view. A non-contiguous payload is
  // copied anyway.
  if (payloadStart === -1) return payloadOf(draft);
  return envelope.slice(payloadStart, payloadStart + payloadLength);
}

/**
 * Creates a draft from an envelope, whose bytes must not be modified afterwards. If `full` adds a
 * default namespace to `declared`, the envelope is re-encoded so that it contains the full
 * reference.
 *
 * The draft's reference is decoded from the envelope. The strings in `declared` may be substrings
 * of the manifest's text, which V8 would then keep alive, tripling the heap. `likely` must not have
 * that problem.
 *
 * @throws BackendError `corrupt` if the bytes are not an envelope for the declared reference.
 */
export function draftFromEnvelope(
  envelope: Uint8Array,
  declared: ResourceRef,
  full: ResourceRef = declared,
  likely?: EncodedReference,
): Draft {
  const bytes = plainBytes(envelope);
  const { ref, format, payloadStart, payloadLength } = locateEnvelope(bytes, likely);
  if (!equalReferences(ref, declared)) {
    throw new BackendError(
      "corrupt",
      `the envelope belongs to a different resource, ${formatReference(ref)}`,
    );
  }
  if (!equalReferences(ref, full)) {
    const label = format === undefined ? {} : { format };
    const payload = payloadAt(bytes, { payloadStart, payloadLength });
    return draftFromEnvelope(encodeEnvelope({ ref: full, ...label, payload }), full);
  }
  return { ref, envelope: bytes, format, payloadStart, payloadLength };
}

/**
 * Returns a plain Uint8Array view. Drivers often return Node Buffers, whose `slice` does not copy.
 */
function plainBytes(bytes: Uint8Array): Uint8Array {
  if (Object.getPrototypeOf(bytes) === Uint8Array.prototype) return bytes;
  return new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);
}
