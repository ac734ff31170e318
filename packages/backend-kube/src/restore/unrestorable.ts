/** Finds objects that another client has made too large for the store to write them again. */

import { BackendError, decodeEnvelope, formatReference, type StoredEntry } from "@engenho/sdk";
import { domainOf, type ServedKind } from "../api/served-kinds.ts";
import { appliedManifest } from "../objects/applied-manifest.ts";
import { assuredBodyBytes, maxBodyBytes, packAnnotations, storeLabel } from "../objects/marks.ts";
import type { Sources } from "../sources.ts";

/** Compression is slow, and a server asks for diagnostics often. */
const verdicts = new WeakMap<StoredEntry, boolean>();

/** The `warnings` of the store's diagnostics, if there are any. */
export function restoreWarnings(sources: Sources): { readonly warnings?: readonly string[] } {
  const warnings: string[] = [];
  for (const { kind, objects } of sources.all) {
    for (const { ref, content } of objects) {
      if (content?.type !== "put" || content.entry.envelope.length <= assuredBodyBytes) continue;
      const isRestorable = verdicts.get(content.entry) ?? fits(content.entry, kind);
      verdicts.set(content.entry, isRestorable);
      if (isRestorable) continue;
      warnings.push(
        `${formatReference(ref)} has grown too large for this store, which could not restore a snapshot with it; ` +
          `split it, or save it with kubectl and remove its label ${storeLabel}`,
      );
    }
  }
  return warnings.length === 0 ? {} : { warnings };
}

function fits(entry: StoredEntry, kind: ServedKind): boolean {
  const limit = domainOf(kind, "").maxBodyBytes ?? maxBodyBytes;
  if (decodeEnvelope(entry.envelope).payload.length > limit) return false;
  try {
    packAnnotations(entry.envelope, appliedManifest(entry));
    return true;
  } catch (error) {
    if (BackendError.is(error, "too_large")) return false;
    throw error;
  }
}
