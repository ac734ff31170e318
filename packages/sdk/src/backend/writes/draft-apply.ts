/** Converts the arguments of an apply to a draft entry. */

import { BackendError, type ResourceFormat, type ResourceRef } from "../../contract/index.ts";
import type { AdapterRegistry, FormatAdapter } from "../../adapters/index.ts";
import { encodeEnvelope } from "../../codec/index.ts";
import { copyBytes } from "../cache/bytes.ts";
import { type Domain, maxEnvelopeBytes } from "../domain.ts";
import { type Draft, draftFromEnvelope } from "../cache/entry.ts";

/**
 * Validates a body against the backend's capabilities, and copies it into a draft unless it is
 * shared.
 */
export function draftApply(
  format: ResourceFormat,
  body: Uint8Array,
  domain: Domain,
  adapters: AdapterRegistry,
  isShared = false,
): Draft {
  domain.format(format);
  if (format !== "native") domain.size(body.length);
  else if (!isShared) checkUnreadEnvelope(body.length, domain);
  const bytes = isShared ? body : copyBytes(body);
  const declared = declaredReference(adapters.select(format), bytes);
  const ref = domain.reference(declared);
  domain.format(format, ref.kind);
  const draft =
    format === "native"
      ? draftFromEnvelope(bytes, declared, ref)
      : draftFromEnvelope(encodeEnvelope({ ref, format, payload: bytes }), ref);
  if (draft.format !== undefined) domain.format(draft.format, ref.kind);
  domain.size(draft.payloadLength, ref.kind);
  domain.envelope(draft.envelope.length, draft.payloadLength);
  return draft;
}

/** Refuses an envelope that no allowed payload could explain, before it is copied and decoded. */
function checkUnreadEnvelope(bytes: number, { maxBodyBytes }: Domain): void {
  if (bytes <= maxEnvelopeBytes(maxBodyBytes)) return;
  const reason = `the body has ${bytes} bytes with its envelope, the limit is ${maxBodyBytes}`;
  throw new BackendError("too_large", reason);
}

/**
 * Returns the reference that the body declares. An unexpected error from a custom adapter becomes
 * `internal`.
 */
function declaredReference(adapter: FormatAdapter, body: Uint8Array): ResourceRef {
  try {
    return adapter.reference(body);
  } catch (cause) {
    if (BackendError.is(cause)) throw cause;
    throw new BackendError("internal", `the adapter ${adapter.name} threw an unexpected error`, {
      outcome: "none",
      cause,
    });
  }
}
