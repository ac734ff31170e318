/** Makes a store delete dependents with any of their owners, at once. */

import { decodeEnvelope, type RemovalPlan, type ResourceRef, type StoredEntry } from "@engenho/sdk";

/** `addedOwners` stands for references that another client has added, which a move cannot read. */
function ownersOf({ envelope }: StoredEntry): readonly { readonly name: string }[] {
  const manifest = JSON.parse(Buffer.from(decodeEnvelope(envelope).payload).toString());
  return manifest.metadata.ownerReferences ?? manifest.addedOwners ?? [];
}

/** The direct and indirect dependents. */
export function dependentsOf(
  owner: ResourceRef,
  entries: ReadonlyMap<string, StoredEntry>,
): readonly ResourceRef[] {
  const found = new Map([[owner.name, owner]]);
  for (const name of found.keys())
    for (const entry of entries.values())
      if (ownersOf(entry).some((one) => one.name === name)) found.set(entry.ref.name, entry.ref);
  return [...found.values()].slice(1);
}

export function ownersToKeep({ removing }: RemovalPlan, entries: ReadonlyMap<string, StoredEntry>) {
  const leaving = new Set(removing.map(({ name }) => name));
  return removing
    .filter((ref) => dependentsOf(ref, entries).some(({ name }) => !leaving.has(name)))
    .map((ref) => ({ ref, reason: "it owns an object that stays" }));
}
