/** Finds objects that the store could not write again, because of their size or API version. */

import { BackendError, decodeEnvelope, formatReference, type StoredEntry } from "@engenho/sdk";
import { domainOf, type ServedKind, splitApiVersion } from "../api/served-kinds.ts";
import { apiVersionOf, appliedManifest } from "../objects/applied-manifest.ts";
import { assuredBodyBytes, maxBodyBytes, packAnnotations, storeLabel } from "../objects/marks.ts";
import type { Source } from "../source.ts";
import type { Sources } from "../sources.ts";

/** Compression is slow, and a server asks for diagnostics often. */
const verdicts = new WeakMap<StoredEntry, boolean>();

/** The `warnings` of the store's diagnostics, if there are any. Each also spoils a backup. */
export function restoreWarnings(sources: Sources): Readonly<Record<string, readonly string[]>> {
  const warnings = sources.all.flatMap(versionWarnings);
  for (const { kind, objects } of sources.all) {
    for (const { ref, content } of objects) {
      if (content?.type !== "put" || content.entry.envelope.length <= assuredBodyBytes) continue;
      const isRestorable = verdicts.getOrInsertComputed(content.entry, () =>
        fits(content.entry, kind),
      );
      if (isRestorable) continue;
      warnings.push(
        `${formatReference(ref)} has grown too large for this store, which could not restore a snapshot with it; ` +
          `split it, or save it with kubectl and remove its label ${storeLabel}`,
      );
    }
  }
  return warnings.length === 0 ? {} : { warnings, backupProblems: warnings };
}

/** One warning for a kind, if an upgrade has dropped a version that its manifests use. */
function versionWarnings({ kind, objects }: Source): string[] {
  for (const { ref, content, appliedAs } of objects) {
    if (content?.type !== "put" || appliedAs === undefined) continue;
    if (kind.versions.includes(splitApiVersion(appliedAs).version)) continue;
    // An object that another client has edited is shown in a served version.
    if (kind.versions.includes(apiVersionOf(appliedManifest(content.entry)).version)) continue;
    return [
      `${formatReference(ref)} was applied as ${appliedAs}, which the cluster no longer serves, so it would refuse a snapshot of this store; ` +
        `apply the manifests of this kind again in ${kind.versions[0]}`,
    ];
  }
  return [];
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
