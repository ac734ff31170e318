/** Works out what the facts of a snapshot change about its restore. */

import type { SnapshotEntry } from "../../codec/index.ts";
import { BackendError, type ResourceRef, type SnapshotFacts } from "../../contract/index.ts";
import { referenceKey } from "../../reference/index.ts";
import {
  envelopesOf,
  factsRecordRef,
  isFactsRecord,
  recordedFacts,
  recordOf,
} from "./facts-record.ts";
import { isInScope, joinScopes } from "../../reference/scope.ts";
import { isWork, showsFinished } from "./work.ts";

/** The reason that `onKept` gets for a resource outside the scope. */
export const unseenReason = "it is outside the source's scope";

/** Returns a test for the entries whose work is over, by the facts or by their own status. */
export function finishedIn({ finished = [] }: SnapshotFacts): (entry: SnapshotEntry) => boolean {
  const keys = new Set(finished.map(referenceKey));
  const kinds = new Set(finished.map(({ kind }) => kind));
  return (entry) =>
    (kinds.has(entry.ref.kind) && keys.has(referenceKey(entry.ref))) ||
    (isWork(entry.ref) && showsFinished(entry));
}

/** The stored resources that the snapshot lacks because its source did not look there. */
export function unseenAmong<Held extends { readonly ref: ResourceRef }>(
  held: readonly Held[],
  entries: readonly SnapshotEntry[],
  { scope }: SnapshotFacts,
): Held[] {
  if (scope === undefined) return [];
  const find = envelopesOf(entries);
  return held.filter(({ ref }) => !isInScope(scope, ref) && !isFactsRecord(ref) && !find(ref));
}

/**
 * The record that a store needs after a restore. If the store keeps resources outside the source's
 * scope, it also keeps its own scope, and what it knew about them.
 *
 * @param held What the store holds before the restore.
 */
export function recordAfterRestore(
  held: readonly SnapshotEntry[],
  entries: readonly SnapshotEntry[],
  facts: SnapshotFacts,
): SnapshotEntry | undefined {
  const kept = unseenAmong(held, entries, facts);
  if (kept.length === 0) return recordOf(facts, envelopesOf(entries));
  const own = recordedFacts(
    envelopesOf([...kept, ...held.filter(({ ref }) => isFactsRecord(ref))]),
  );
  const scope = joinScopes(own.scope, facts.scope);
  const claims = new Set(facts.volumes?.map(({ claim }) => referenceKey(claim)));
  const ownVolumes = own.volumes?.filter(({ claim }) => !claims.has(referenceKey(claim)));
  const finished = joinLists(own.finished, facts.finished);
  const volumes = joinLists(ownVolumes, facts.volumes);
  const joined = {
    ...(scope && { scope }),
    ...(finished && { finished }),
    ...(volumes && { volumes }),
  };
  return recordOf(joined, envelopesOf([...entries, ...kept]));
}

/** Undefined, which means unknown, only if all lists are. */
export function joinLists<Item>(...lists: (readonly Item[] | undefined)[]): Item[] | undefined {
  return lists.some((list) => list !== undefined) ? lists.flatMap((list) => list ?? []) : undefined;
}

/** The refusal of a store that could later pass a partial copy off as a whole one. */
export function scopeRefusal(cause: unknown): BackendError {
  const problem = `the source is only a part of a store, and this store cannot record that in a ${factsRecordRef.kind} (${BackendError.from(cause).reason})`;
  const fix =
    "keep the backup in a file with engenho snapshot, or add --whole (in a program, pass no scope)";
  return new BackendError("unsupported", `${problem}: ${fix}`, { outcome: "none", cause });
}
