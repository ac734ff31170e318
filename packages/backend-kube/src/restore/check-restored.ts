/** Finds what would stop a restore halfway, or surprise its user, before anything is written. */

import { BackendError, referenceKey, type StoredEntry } from "@engenho/sdk";
import { definitionKind } from "../api/served-kinds.ts";
import { ObjectClient } from "../object-client.ts";
import type { Sources } from "../sources.ts";
import type { StoreParts } from "../store-parts.ts";
import type { RestoredEntry } from "./restored-entries.ts";
import { checkAllocations } from "./service-allocations.ts";
import { lostVolumeWarning } from "./volume-claims.ts";

/**
 * Returns the warnings about an entry.
 *
 * @throws BackendError that says what blocks it, and what to delete first.
 */
export async function checkRestored(
  restored: RestoredEntry,
  sources: Sources,
  parts: StoreParts,
): Promise<string[]> {
  const { entry, manifest, source } = restored;
  const object = new ObjectClient(source, entry.ref, parts);
  const exists = await object.checkReplaceable();
  if (entry.ref.kind === "PersistentVolumeClaim" && !exists) {
    const warning = await lostVolumeWarning(restored, parts);
    return warning === undefined ? [] : [warning];
  }
  const isService = entry.ref.kind === "Service";
  // The server would judge these by what the restore is about to change.
  if (isService && (await checkAllocations(restored, parts)) === "after another") return [];
  if (changesDefinition(restored, sources)) return [];
  // A new object has no immutable field, and a dry run of each would slow down every copy.
  const refusal = exists || isService ? await object.dryRun(entry, manifest) : undefined;
  if (refusal === undefined) return [];
  if (!exists) throw refusal;
  const reason = `${refusal.reason}; if the field cannot be changed, delete the object first, and the restore creates it again`;
  throw new BackendError(refusal.code, reason, { field: refusal.field, outcome: "none" });
}

/** Whether the snapshot has another definition of the entry's kind than the store. */
function changesDefinition({ source, snapshot }: RestoredEntry, sources: Sources): boolean {
  const ref = { kind: definitionKind, name: `${source.kind.plural}.${source.kind.group}` };
  const wanted = definitionsIn(snapshot).get(referenceKey(ref));
  if (wanted === undefined) return false;
  const stored = sources.all.find(({ kind }) => kind.kind === definitionKind)?.known(ref)?.content;
  return stored?.type !== "put" || Buffer.compare(stored.entry.envelope, wanted.envelope) !== 0;
}

const definitions = new WeakMap<readonly StoredEntry[], ReadonlyMap<string, StoredEntry>>();

function definitionsIn(snapshot: readonly StoredEntry[]): ReadonlyMap<string, StoredEntry> {
  let byKey = definitions.get(snapshot);
  if (byKey === undefined) {
    const entries = snapshot.filter(({ ref }) => ref.kind === definitionKind);
    byKey = new Map(entries.map((entry) => [referenceKey(entry.ref), entry]));
    definitions.set(snapshot, byKey);
  }
  return byKey;
}
