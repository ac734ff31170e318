/**
 * Writes an entry with the references that are valid in this cluster. A restore or move writes some
 * dependents twice: before their owner, and again to add the reference to it.
 */

import { BackendError, type Expected, type StoredEntry, type Written } from "@engenho/sdk";
import type { Discovery } from "./api/discovery.ts";
import { withLiveClaim } from "./claim-reference.ts";
import type { ObjectClient } from "./object-client.ts";
import { appliedManifest } from "./objects/applied-manifest.ts";
import { withBinding } from "./objects/binding.ts";
import { hasFields } from "./objects/drift.ts";
import type { Mapping } from "./objects/mapping.ts";
import { revisionKey } from "./objects/marks.ts";
import { isSameOwner, type OwnerName, ownerNameOf, ownersNamedIn } from "./objects/owners.ts";
import { withEditsKept } from "./objects/webhook-edits.ts";
import { liveOwners, withOwners } from "./owner-references.ts";
import { freeReleasedVolume, rebindingOf } from "./restore/own-volumes.ts";
import type { StoreParts } from "./store-parts.ts";

/** The codes with which a right, webhook or policy refuses a write. */
const refusals: ReadonlySet<string> = new Set(["invalid_manifest", "permission_denied"]);

const detached = "its owner is deleted, so it has lost the reference, and outlives that owner";

interface Write {
  readonly entry: StoredEntry;
  readonly manifest: Mapping;
  readonly expected: Expected;
  /** Whether the server would refuse to undo a webhook's edit. */
  readonly mustKeepEdits: boolean;
}

export async function writeObject(
  { entry, manifest, expected, mustKeepEdits }: Write,
  object: ObjectClient,
  discovery: Discovery,
  parts: StoreParts,
): Promise<Written> {
  const owners = await liveOwners(manifest, entry.ref, discovery, parts);
  const apply = async (fields: Mapping, references: typeof owners): Promise<Written> => {
    const sent = await withLiveClaim(withOwners(fields, references), entry, object, parts);
    await freeReleasedVolume(entry, parts);
    const bound = withBinding(sent, rebindingOf(entry)?.binding);
    return object.apply(entry, bound, expected);
  };
  const last =
    owners !== undefined || mustKeepEdits ? await object.lastWrite(entry, manifest) : undefined;
  if (last === undefined) return apply(manifest, owners);

  const { live } = last;
  const liveUids = (live.metadata.ownerReferences ?? [])
    .filter((reference) => names(manifest, ownerNameOf(reference)))
    .map(({ uid }) => uid);
  const present = owners?.filter((owner) => liveUids.includes(owner.get("uid") as string));
  const addsOwner = present?.length !== owners?.length;
  const dropsOwner = liveUids.length > (present?.length ?? 0);
  const isSecondPut = live.metadata.annotations?.[revisionKey] === entry.revision;
  // A move adds owners by an apply. A later restore wants the manifest as it is, like any other
  // write, because the webhook may be gone.
  const isLinking = isSecondPut || (addsOwner && expected !== undefined);
  const keepsEdits = last.isSame && (isLinking || mustKeepEdits);
  const fields = keepsEdits ? withEditsKept(manifest, live) : manifest;
  const isWritten = last.isSame && hasFields(fields, live);
  if (dropsOwner) {
    const written = await apply(fields, owners);
    const isDetached = last.isSame && !addsOwner;
    return isDetached ? { ...written, warnings: [detached, ...(written.warnings ?? [])] } : written;
  }
  if (!addsOwner) return keepsEdits && isWritten ? object.leave(expected) : apply(fields, owners);
  try {
    return await apply(fields, owners);
  } catch (error) {
    // A user who may create an object with owners need not have the right to add them later. An
    // owner that the last manifest did not name is the user's own change, and so must fail.
    const earlier = appliedManifest({ ref: entry.ref, envelope: last.envelope });
    const wasLeftOut = ownersNamedIn(manifest).every((owner) => names(earlier, owner));
    if (!wasLeftOut || !BackendError.is(error) || !refusals.has(error.code)) throw error;
    const warning = `its owner reference is missing, so it will not be deleted with its owner: ${error.reason}`;
    const written = await (isWritten ? object.leave(expected) : apply(fields, present));
    return { ...written, warnings: [warning] };
  }
}

function names(manifest: Mapping, owner: OwnerName): boolean {
  return ownersNamedIn(manifest).some((each) => isSameOwner(each, owner));
}
