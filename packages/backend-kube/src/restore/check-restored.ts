/** Finds what would stop a restore halfway, or surprise its user, before anything is written. */

import { BackendError, referenceKey, type ResourceRef, type StoredEntry } from "@engenho/sdk";
import { definitionKind } from "../api/served-kinds.ts";
import { ObjectClient } from "../object-client.ts";
import { placesOf } from "../objects/owners.ts";
import { withEditsKept } from "../objects/webhook-edits.ts";
import type { Sources } from "../sources.ts";
import type { StoreParts } from "../store-parts.ts";
import { storedDependents } from "./dependents.ts";
import { checkReclaimPolicy } from "./doomed-volume.ts";
import { planRebinding } from "./own-volumes.ts";
import { repeatedWorkWarning } from "./repeated-work.ts";
import { oncePerRestore, type RestoredEntry } from "./restored-entries.ts";
import { checkAllocations } from "./service-allocations.ts";
import { staleValueWarning } from "./stale-values.ts";
import { lostVolumeWarning } from "./volume-claims.ts";

/** Their controllers' claims may be outside the store, as may those of a custom resource. */
const kindsWithVolumes: ReadonlySet<string> = new Set([
  definitionKind,
  "PersistentVolume",
  "PersistentVolumeClaim",
  "StatefulSet",
]);

const keepingEdits = new WeakSet<StoredEntry>();

/** Whether `checkRestored` has found that a webhook's edit of the object cannot be undone. */
export function mustKeepEdits(entry: StoredEntry): boolean {
  return keepingEdits.has(entry);
}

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
  const { kind } = entry.ref;
  const isService = kind === "Service";
  // A new object has no immutable field, and a dry run of each would slow down every copy.
  if (!exists && !isService) {
    const rebinding = await planRebinding(restored, parts);
    if (rebinding !== undefined) return rebinding;
    const warning =
      (await lostVolumeWarning(restored, parts)) ??
      (await staleValueWarning(restored, sources, parts)) ??
      repeatedWorkWarning(restored);
    return warning === undefined ? [] : [warning];
  }
  // The server would judge these by what the restore is about to change.
  if (isService && (await checkAllocations(restored, parts)) === "after another") return [];
  if (changesDefinition(restored, sources)) return [];
  const isWaiting = source.known(entry.ref)?.awaitsVolume === true;
  const warnings = [
    ...(await checkReclaimPolicy(restored, object, sources, parts)),
    ...((isWaiting && (await planRebinding(restored, parts))) || []),
  ];
  const refusal = await object.dryRun(entry, manifest);
  if (refusal === undefined) return warnings;
  if (!exists) throw refusal;
  // Otherwise a restore could not be run again after it has created such an object.
  const last = await object.lastWrite(entry, manifest);
  if (last?.isSame && !(await object.dryRun(entry, withEditsKept(manifest, last.live)))) {
    keepingEdits.add(entry);
    return [
      ...warnings,
      "it keeps the edits of an admission webhook, because they cannot be undone",
    ];
  }
  const advice = mayHaveVolumes(entry.ref, sources)
    ? "give it the cluster's value in the source, because deleting the object can destroy the data of volumes"
    : "delete the object first, and the restore creates it again";
  const reason = `${refusal.reason}; if the field cannot be changed, ${advice}`;
  throw new BackendError(refusal.code, reason, { field: refusal.field, outcome: "none" });
}

/** Whether deleting the object can delete claims, or leave them without volumes. */
function mayHaveVolumes(ref: ResourceRef, sources: Sources): boolean {
  if (kindsWithVolumes.has(ref.kind) || ref.kind.includes(".")) return true;
  const chain = new Set([referenceKey(ref)]);
  const dependents = storedDependents({ removing: [], staying: [] }, sources);
  for (const key of chain) {
    for (const { ref: dependent, needs } of dependents) {
      const owners = needs.flatMap((owner) => placesOf(owner, dependent)).map(referenceKey);
      if (!owners.includes(key)) continue;
      if (kindsWithVolumes.has(dependent.kind)) return true;
      chain.add(referenceKey(dependent));
    }
  }
  return false;
}

/** Whether the snapshot has another definition of the entry's kind than the store. */
function changesDefinition({ source, snapshot }: RestoredEntry, sources: Sources): boolean {
  const ref = { kind: definitionKind, name: `${source.kind.plural}.${source.kind.group}` };
  const wanted = definitionsIn(snapshot).get(referenceKey(ref));
  if (wanted === undefined) return false;
  const stored = sources.all.find(({ kind }) => kind.kind === definitionKind)?.known(ref)?.content;
  return stored?.type !== "put" || Buffer.compare(stored.entry.envelope, wanted.envelope) !== 0;
}

function definitionsIn(snapshot: readonly StoredEntry[]): ReadonlyMap<string, StoredEntry> {
  return oncePerRestore(snapshot, "definitions", () => {
    const entries = snapshot.filter(({ ref }) => ref.kind === definitionKind);
    return new Map(entries.map((entry) => [referenceKey(entry.ref), entry]));
  });
}
