/**
 * Applies the limits of each resource's own part. A mix declares the strictest limits, which hold
 * everywhere, but a small part must not make it refuse what another part already stores.
 */

import {
  BackendError,
  type Capabilities,
  decodeEnvelope,
  Domain,
  formatReference,
  type SnapshotEntry,
  type StoreBackend,
} from "@engenho/sdk";
import { capabilitiesFor } from "@engenho/sdk/internal";

const domains = new WeakMap<Capabilities, Domain>();

/** The capabilities for the checks that come before a resource's part is known. */
export function withLargestSizes(
  declared: Capabilities,
  parts: readonly StoreBackend[],
): Capabilities {
  const { maxEnvelopeBytes: _, ...capabilities } = declared;
  const maxBodyBytes = Math.max(...parts.map((part) => part.capabilities.maxBodyBytes));
  const { kinds } = capabilities;
  return {
    ...capabilities,
    maxBodyBytes,
    kinds: kinds === "any" ? kinds : kinds.map((entry) => ({ ...entry, maxBodyBytes })),
  };
}

/** @throws BackendError `too_large` or `unsupported_format`, with the resource and the part. */
export function checkFits(part: StoreBackend, { ref, envelope }: SnapshotEntry): void {
  const capabilities = capabilitiesFor(part, ref);
  const domain = domains.getOrInsertComputed(capabilities, () => new Domain(capabilities));
  const { format, payload } = decodeEnvelope(envelope);
  try {
    if (format !== undefined) domain.format(format, ref.kind);
    domain.size(payload.length, ref.kind);
    domain.envelope(envelope.length, payload.length);
  } catch (cause) {
    const { code, reason } = BackendError.from(cause);
    const problem = `${part.name} cannot store ${formatReference(ref)}: ${reason}`;
    throw new BackendError(code, problem, { ref, cause });
  }
}
