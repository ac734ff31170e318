/** Derives the limits for manifests from the largest envelope that a system can store. */

import type { Capabilities } from "../contract/index.ts";

/**
 * What an envelope adds to a manifest: three fields of 253 four-byte characters, and the format.
 */
const overheadBytes = 4_096;

/**
 * Returns the capabilities with every `maxBodyBytes` low enough for the envelope to fit.
 *
 * @param ofDriver The driver's `maxEnvelopeBytes`.
 * @throws TypeError if the limit leaves no room for a manifest.
 */
export function withinEnvelopeLimit(
  capabilities: Capabilities,
  ofDriver: number | undefined,
): Capabilities {
  const limits = [ofDriver, capabilities.maxEnvelopeBytes].filter((limit) => limit !== undefined);
  if (limits.length === 0) return capabilities;
  if (!limits.every((limit) => Number.isSafeInteger(limit) && limit > overheadBytes))
    throw new TypeError(`maxEnvelopeBytes must be an integer above ${overheadBytes}`);
  const maxEnvelopeBytes = Math.min(...limits);
  const room = maxEnvelopeBytes - overheadBytes;
  const { kinds, maxBodyBytes } = capabilities;
  return {
    ...capabilities,
    maxEnvelopeBytes,
    maxBodyBytes: Math.min(maxBodyBytes, room),
    kinds:
      kinds === "any"
        ? kinds
        : kinds.map((one) =>
            (one.maxBodyBytes ?? 0) > room ? { ...one, maxBodyBytes: room } : one,
          ),
  };
}
