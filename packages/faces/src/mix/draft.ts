/** Reads the reference of an applied body. The part receives an envelope where possible, so the body is parsed only once. */

import {
  type AdapterRegistry,
  decodeEnvelope,
  type Domain,
  encodeEnvelope,
  type ReadOptions,
  type ResourceFormat,
  type ResourceRef,
  type StoreBackend,
  type ValidationResult,
} from "@engenho/sdk";
import { formatsOf } from "./kinds.ts";

/** A validated copy of a body. */
interface Draft {
  /** Includes the default namespace, which can affect routing. */
  readonly ref: ResourceRef;
  /** The format and body to pass to a part's `apply`. */
  bodyFor(part: StoreBackend): { readonly format: ResourceFormat; readonly body: Uint8Array };
}

/** @throws BackendError for a body that the store does not accept, with the same codes as `createBackend`. */
export function draftFor(
  format: ResourceFormat,
  body: Uint8Array,
  domain: Domain,
  adapters: AdapterRegistry,
): Draft {
  domain.format(format);
  if (format !== "native") domain.size(body.length);
  else domain.envelope(body.length, domain.maxBodyBytes);
  const bytes = new Uint8Array(body);
  const declared = adapters.select(format).reference(bytes);
  const ref = domain.reference(declared);
  domain.format(format, ref.kind);
  if (format !== "native") {
    domain.size(bytes.length, ref.kind);
    return {
      ref,
      bodyFor: (part) =>
        acceptsEnvelopes(part, ref.kind)
          ? { format: "native", body: encodeEnvelope({ ref, format, payload: bytes }) }
          : { format, body: bytes },
    };
  }
  const envelope = decodeEnvelope(bytes);
  if (envelope.format !== undefined) domain.format(envelope.format, ref.kind);
  domain.size(envelope.payload.length, ref.kind);
  domain.envelope(bytes.length, envelope.payload.length);
  // The caller's encoding of the envelope is kept, unless the namespace has to be added.
  const complete =
    declared.namespace === ref.namespace ? bytes : encodeEnvelope({ ...envelope, ref });
  return { ref, bodyFor: () => ({ format: "native", body: complete }) };
}

/** Has a part validate a draft. A part without `validate` is assumed to accept it. */
export async function validateIn(
  part: StoreBackend,
  draft: Draft,
  options: ReadOptions | undefined,
): Promise<ValidationResult> {
  if (part.validate === undefined) return { ref: draft.ref };
  const { format, body } = draft.bodyFor(part);
  return part.validate(format, body, options);
}

/** Whether a part reads and writes a kind in the `native` format. */
export function acceptsEnvelopes(part: StoreBackend, kind: string): boolean {
  return formatsOf(part, kind).includes("native");
}
