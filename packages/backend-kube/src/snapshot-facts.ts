/** What a cluster knows about a snapshot: where the user could look, and what had happened. */

import { type BoundVolume, referenceKey, type SnapshotFacts, type StoredEntry } from "@engenho/sdk";
import { isWork, type Scope, scopeOf } from "@engenho/sdk/internal";
import type { Source } from "./source.ts";
import type { Sources } from "./sources.ts";
import type { StoreParts } from "./store-parts.ts";

/** Implements `Driver.snapshotFacts`. It makes no request. */
export function snapshotFacts(
  entries: readonly StoredEntry[],
  sources: Sources,
  parts: StoreParts,
): SnapshotFacts {
  const scope = scopeOfSources(sources.all, parts);
  const finished = entries
    .map(({ ref }) => ref)
    .filter((ref) => isWork(ref) && sources.known(ref)?.hasFinished !== false);
  const byClaim = new Map<string, BoundVolume>();
  // Only the claim knows whether its volume was provisioned, so its answer comes last.
  for (const kind of ["PersistentVolume", "PersistentVolumeClaim"]) {
    for (const { ref } of entries) {
      const bound = ref.kind === kind ? sources.known(ref)?.bound : undefined;
      if (bound !== undefined) byClaim.set(referenceKey(bound.claim), bound);
    }
  }
  return { ...(scope && { scope }), finished, volumes: [...byClaim.values()] };
}

function scopeOfSources(
  sources: readonly Source[],
  { kinds, namespaces, defaultNamespace }: StoreParts,
): Scope {
  const isNarrowed = sources.some((source) => source.isNarrowed);
  const confinedTo = namespaces ?? (isNarrowed ? [defaultNamespace] : undefined);
  const byKind = Map.groupBy(sources, ({ kind }) => kind.kind);
  const names = { kinds: [...byKind.keys(), ...(kinds ?? [])], namespaces: confinedTo };
  return scopeOf([names], ({ kind, namespace = "" }) => {
    const listing = byKind.get(kind);
    if (listing !== undefined) return listing.some((source) => hasListed(source, namespace));
    // The cluster does not serve this kind, so the store has none of it.
    return (kinds?.includes(kind) ?? true) && (confinedTo?.includes(namespace) ?? true);
  });
}

function hasListed({ failure, namespace: own }: Source, namespace: string): boolean {
  return (failure === undefined || failure.isEmpty === true) && (own ?? namespace) === namespace;
}
