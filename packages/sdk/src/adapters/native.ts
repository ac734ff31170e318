/** The native format: a CBOR envelope that holds an explicit reference and a payload. */

import { BackendError, type ResourceRef } from "../contract/index.ts";
import { decodeEnvelope } from "../codec/envelope.ts";
import type { FormatAdapter } from "./format-adapter.ts";

/** The adapter for native envelopes. It reads the reference and treats the payload as opaque. */
export const nativeAdapter: FormatAdapter = Object.freeze({
  name: "native",
  format: "native",
  reference: envelopeReference,
});

function envelopeReference(body: Uint8Array): ResourceRef {
  try {
    return decodeEnvelope(body).ref;
  } catch (error) {
    if (!BackendError.is(error, "corrupt")) throw error;
    const reason = `the body is not a native envelope: ${error.reason}`;
    throw new BackendError("invalid_manifest", reason, { cause: error });
  }
}
