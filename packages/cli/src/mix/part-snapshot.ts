/** Handles the record that comes with the snapshot of a single part. */

import { isDeepStrictEqual } from "node:util";
import { withoutRecord } from "@engenho/faces/internal";
import {
  BackendError,
  decodeEnvelope,
  decodeSnapshot,
  encodeEnvelope,
  encodeSnapshot,
  type SnapshotEntry,
} from "@engenho/sdk";
import { isOnlyExpiring, mixRecordKind } from "@engenho/sdk/internal";
import type { Part } from "./part.ts";
import {
  decodeRecord,
  encodeRecord,
  layoutsOf,
  membershipsOf,
  type MixRecord,
  stateOf,
} from "./record.ts";
import { refuse } from "./refusals.ts";
import { hasKey, type Layout, type Membership, routeOf } from "./rules/layout.ts";

/** In a snapshot only: says that it is of one part, although it has misplaced resources. */
const partNote = "one part";

/**
 * Returns the snapshot's record, unless the snapshot is of a whole mix. Normally that has no
 * record, but old releases included the one of `otherwise`. Such a snapshot also has resources of
 * other parts, and lacks `partNote`.
 */
export function recordOfPart(entries: readonly SnapshotEntry[]): MixRecord | undefined {
  const record = recordIn(entries);
  if (record?.notes.includes(partNote))
    return { ...record, notes: record.notes.filter((note) => note !== partNote) };
  // A server that does not know records takes the one in `otherwise` for a resource of its mix.
  const isOfWholeMix = ({ part, layout }: Membership): boolean =>
    layout?.unfinished === null &&
    layout.routes.at(-1)?.part === part &&
    withoutRecord(entries).some(({ ref }) => routeOf(layout.routes, ref)?.part !== part);
  return membershipsOf(record).some(isOfWholeMix) ? undefined : record;
}

/** Makes sure that the snapshot of a part is not taken for that of its whole mix. */
export function asSnapshotOfPart(snapshot: Uint8Array): Uint8Array {
  const entries = decodeSnapshot(snapshot);
  const record = recordIn(entries);
  if (record === undefined || recordOfPart(entries) !== undefined) return snapshot;
  const payload = encodeRecord({ ...record, notes: [...record.notes, partNote] });
  return encodeSnapshot(
    entries.map(({ ref, envelope }) => ({
      ref,
      envelope:
        ref.kind === mixRecordKind ? encodeEnvelope({ ref, format: "json", payload }) : envelope,
    })),
  );
}

function recordIn(entries: readonly SnapshotEntry[]): MixRecord | undefined {
  const entry = entries.find(({ ref }) => ref.kind === mixRecordKind);
  return entry && decodeRecord(decodeEnvelope(entry.envelope).payload, "the snapshot");
}

/** @throws BackendError `conflict` if the record is that of one of several stores of this mix. */
export function refuseOnePart(record: MixRecord, current: Layout | undefined): void {
  const source = membershipsOf(record).find(({ layout }) => layout?.mix === current?.mix);
  if (!source?.layout || source.layout.parts.every(({ id }) => id === source.part)) return;
  const address = source.layout.parts.find(({ id }) => id === source.part)?.address;
  const fix =
    source.layout.stamp === current?.stamp
      ? "restore it to that part's own address"
      : "the mix has changed since, so restore it to a new directory and apply what you need";
  const part = address === undefined ? "one store of the mix" : `the part ${address}`;
  refuse(`the snapshot has only ${part}, and would empty the others: ${fix}`);
}

/**
 * Gives the target of a restore the source's record, because it is then a copy of that part. In
 * between it has none, so that half a restore passes for neither.
 */
export async function restoreWithRecord(
  target: Part,
  record: MixRecord | undefined,
  restore: () => Promise<void>,
): Promise<void> {
  const { slot } = target;
  await target.read();
  if (record === undefined || !slot.isUsable || keepsRecord(target, record)) return restore();
  const { body } = slot;
  await slot.remove();
  try {
    await restore();
  } catch (error) {
    if (isOnlyExpiring(error)) await slot.write(encodeRecord(record));
    if (body !== undefined && BackendError.from(error).outcome === "none") await slot.write(body);
    throw error;
  }
  await slot.write(encodeRecord(record));
}

/** A part that is filled from another mix, as for a staging copy, stays a part of its own. */
function keepsRecord({ record, key }: Part, source: MixRecord): boolean {
  if (stateOf(record) === stateOf(source)) return true;
  const keysOf = ({ parts }: Layout): readonly string[] => parts.flatMap(({ keys }) => keys);
  const own = layoutsOf(record).find((layout) => hasKey(keysOf(layout), key));
  if (own === undefined) return false;
  const theirs = layoutsOf(source).find(({ mix }) => mix === own.mix);
  if (theirs === undefined) return true;
  // A copy of all parts has the same ids at other locations.
  const isElsewhere = !keysOf(own).some((one) => hasKey(keysOf(theirs), one));
  return isElsewhere && isDeepStrictEqual(theirs.routes, own.routes);
}
