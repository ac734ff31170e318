/** Works out what a restore will write, delete and keep. */

import {
  BackendError,
  Domain,
  formatReference,
  type KeptResource,
  managedBy,
  referenceKey,
  type ResourceRef,
  type SnapshotEntry,
  type SnapshotFacts,
  type StoreBackend,
  writeJson,
} from "@engenho/sdk";
import { capabilitiesFor, checkKept, isInScope, unseenReason } from "@engenho/sdk/internal";
import { definitionOf, referenceKind } from "../kinds/definitions.ts";
import { defaultNamespace } from "../stores/open-options.ts";
import { cancelDeletion, manifestOf } from "../kinds/cancel-deletion.ts";
import { shellWord } from "../terminal/shell-word.ts";
import { readTarget, type TargetContent } from "./read-target.ts";

export interface RestoreSource {
  readonly entries: readonly SnapshotEntry[];
  readonly facts: SnapshotFacts;
}

export interface RestorePlan {
  /** What the store holds now. */
  readonly current: TargetContent;
  /** The snapshot's entries, under the references that the store will give them. */
  readonly wanted: readonly SnapshotEntry[];
  /** The stored resources that the snapshot lacks. */
  readonly missing: readonly ResourceRef[];
  /** Those of them that will stay in the store. */
  readonly kept: readonly KeptResource[];
  /** The kept resources that the store would delete unless they are added to the snapshot. */
  readonly carriedOver: readonly SnapshotEntry[];
}

/**
 * A Namespace or CustomResourceDefinition stays if it still holds objects. A cluster checks that
 * itself, because it also knows other people's objects. For every other store, and for objects in
 * another part of a mix, it is checked here.
 *
 * @throws BackendError if the store does not accept the kind, name or namespace of an entry, or if
 *   an unfinished deletion could remove an entry afterwards.
 */
export async function planRestore(
  store: StoreBackend,
  { entries, facts }: RestoreSource,
): Promise<RestorePlan> {
  const wanted = withFullReferences(store, entries);
  let staying = wanted.map(({ ref }) => ref);
  const stayingKeys = new Set(staying.map(referenceKey));
  const kinds = new Set([
    "Namespace",
    "CustomResourceDefinition",
    ...staying.map(({ kind }) => kind),
  ]);
  const current = await readTarget(store, [...kinds]);
  const missing = current.entries.filter(({ ref }) => !stayingKeys.has(referenceKey(ref)));
  const isUnseen = (ref: ResourceRef): boolean => !isInScope(facts.scope, ref);
  const missingRefs = missing.map(({ ref }) => ref);
  const removing = missingRefs.filter((ref) => !isUnseen(ref));
  const unseen = missingRefs.filter(isUnseen);
  staying = staying.concat(unseen);
  refuseDeletions(store, current.entries, wanted, unseen);

  const kept = checkKept((await store.wouldKeep?.({ removing, staying, writing: wanted })) ?? []);
  const keptKeys = new Set(kept.map(({ ref }) => referenceKey(ref)));
  const findContent = contentFinder([...staying, ...kept.map(({ ref }) => ref)]);
  const carriedOver: SnapshotEntry[] = [];
  for (const entry of missing) {
    const { ref } = entry;
    if (keptKeys.has(referenceKey(ref))) continue;
    const content = findContent(entry);
    if (isUnseen(ref)) {
      kept.push({ ref, reason: unseenReason });
    } else if (content !== undefined) {
      const active = cancelDeletion(entry);
      const note = active === undefined ? "" : "; its unfinished deletion is cancelled";
      kept.push({ ref, reason: `it still holds ${formatReference(content)}${note}` });
      carriedOver.push(active ?? entry);
    }
  }
  return { current, wanted, missing: missingRefs, kept, carriedOver };
}

/**
 * The deletion of a Namespace or CustomResourceDefinition goes on if the source could not see it.
 * One that the restore cancels may have deletes in flight. An atomic restore makes those fail with
 * its new revisions, but any other leaves the revisions of unchanged objects as they are.
 *
 * @throws BackendError `conflict`
 */
function refuseDeletions(
  store: StoreBackend,
  current: readonly SnapshotEntry[],
  wanted: readonly SnapshotEntry[],
  unseen: readonly ResourceRef[],
): void {
  const mayBeInFlight = (ref: ResourceRef): boolean => {
    const { sharing, restore } = capabilitiesFor(store, ref);
    return sharing === "shared" && (restore !== "atomic" || unseen.length > 0);
  };
  const unseenKeys = new Set(unseen.map(referenceKey));
  const refs = wanted.map(({ ref }) => ref);
  const findAny = contentFinder(refs);
  const findInFlight = contentFinder(refs.filter(mayBeInFlight));
  for (const entry of current) {
    const { ref } = entry;
    const content = unseenKeys.has(referenceKey(ref)) ? findAny(entry) : findInFlight(entry);
    if (content === undefined || cancelDeletion(entry) === undefined) continue;
    if (managedBy(store.capabilities, ref.kind) === "objects") continue;
    const problem = `${formatReference(ref)} is being deleted, which could remove ${formatReference(content)} after the restore`;
    const fix = `finish that first with engenho delete ${ref.kind} ${shellWord(ref.name)}`;
    throw new BackendError("conflict", `${problem}: ${fix}`);
  }
}

function withFullReferences(
  { capabilities }: StoreBackend,
  entries: readonly SnapshotEntry[],
): readonly SnapshotEntry[] {
  const domain = new Domain(capabilities, defaultNamespace);
  return entries.map(({ ref, envelope }) => {
    try {
      return { ref: domain.reference(ref), envelope };
    } catch (cause) {
      const { code, reason } = BackendError.from(cause);
      throw new BackendError(code, `${formatReference(ref)} cannot be restored: ${reason}`, {
        cause,
      });
    }
  });
}

/**
 * Returns a function that finds one of `refs` inside a Namespace, or of the kind that a definition
 * declares.
 */
function contentFinder(
  refs: readonly ResourceRef[],
): (container: SnapshotEntry) => ResourceRef | undefined {
  const byNamespace = Map.groupBy(refs, ({ namespace }) => namespace);
  const byKind = Map.groupBy(refs, ({ kind }) => kind);
  return ({ ref, envelope }) => {
    if (ref.kind === "Namespace") return byNamespace.get(ref.name)?.[0];
    if (ref.kind !== "CustomResourceDefinition") return undefined;
    const definition = definitionOf(jsonOf(envelope));
    return definition && byKind.get(referenceKind(definition))?.[0];
  };
}

function jsonOf(envelope: Uint8Array): string | undefined {
  const manifest = manifestOf(envelope);
  return manifest === undefined ? undefined : Buffer.from(writeJson(manifest)).toString();
}
