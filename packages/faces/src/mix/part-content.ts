/** Reads what a part holds, even if it cannot take a snapshot. */

import {
  BackendError,
  decodeEnvelope,
  decodeSnapshot,
  encodeEnvelope,
  readYaml,
  type SnapshotEntry,
  type StoreBackend,
  writeJson,
} from "@engenho/sdk";
import { onlyVisible } from "@engenho/sdk/internal";
import { acceptsEnvelopes } from "./draft.ts";
import { entryOf, formatsOf } from "./kinds.ts";
import { withoutRecord } from "./record-slot.ts";

interface PartContent {
  readonly entries: readonly SnapshotEntry[];
  /** Why some entries may be missing. */
  readonly problem?: string;
}

/**
 * A part with a corrupt entry or an unreadable kind cannot take a snapshot. The mix must still
 * open, so that it can be repaired, and the part is then read kind by kind.
 *
 * @param likelyKinds The kinds to try if the part cannot name its own.
 */
export async function contentOf(
  part: StoreBackend,
  likelyKinds: readonly string[],
): Promise<PartContent> {
  const { verbs, snapshot, externalWrites } = part.capabilities;
  const { counts, damaged } = part.diagnostics();
  // The counts may lag behind the writes of other clients.
  if (counts.resources + counts.damaged === 0 && !externalWrites) return { entries: [] };
  let problem = "it has no snapshots";
  try {
    if (verbs.includes("snapshot") && snapshot !== "none")
      return { entries: withoutRecord(decodeSnapshot(await part.snapshot())) };
  } catch (error) {
    const { unreadable } = part.diagnostics();
    const hasUnreadableKinds = Array.isArray(unreadable) && unreadable.length > 0;
    if (!BackendError.is(error, "corrupt") && !hasUnreadableKinds) throw error;
    problem = damaged[0] ? `${damaged[0].where} is damaged` : BackendError.from(error).reason;
    return { entries: await readKinds(part, likelyKinds), problem };
  }
  const entries = await readKinds(part, likelyKinds);
  return entries.length >= part.resourceCount() ? { entries } : { entries, problem };
}

/** The kinds that the readable definitions in these parts declare, with and without their group. */
export async function definedKinds(parts: readonly StoreBackend[]): Promise<readonly string[]> {
  const lists = parts.map((part) => readKind(part, "CustomResourceDefinition").catch(() => []));
  return (await Promise.all(lists)).flat().flatMap(({ envelope }) => {
    try {
      const json = writeJson(readYaml(decodeEnvelope(envelope).payload));
      const { group, names } = JSON.parse(new TextDecoder().decode(json)).spec;
      return [`${names.kind}`, `${names.kind}.${group}`];
    } catch {
      // A definition may be encrypted or incomplete.
      return [];
    }
  });
}

/** Errors are ignored, because the caller already treats the result as incomplete. */
async function readKinds(
  part: StoreBackend,
  likelyKinds: readonly string[],
): Promise<readonly SnapshotEntry[]> {
  const kinds = (await part.kinds?.().catch(() => undefined)) ?? likelyKinds;
  const held = kinds.filter((kind) => entryOf(part, kind) !== undefined);
  const lists = await Promise.all(held.map((kind) => readKind(part, kind).catch(() => [])));
  return withoutRecord(lists.flat());
}

/** Unlike a list, a watch can leave out damaged entries. */
export async function readKind(
  part: StoreBackend,
  kind: string,
): Promise<readonly SnapshotEntry[]> {
  const wanted = acceptsEnvelopes(part, kind) ? "native" : (formatsOf(part, kind)[0] ?? "json");
  const entries: SnapshotEntry[] = [];
  const options = onlyVisible({ skipDamaged: true });
  for await (const event of await part.watch(kind, undefined, wanted, options)) {
    if (event.type !== "added") break;
    const { ref, format, body } = event.resource;
    const envelope = format === "native" ? body : encodeEnvelope({ ref, format, payload: body });
    entries.push({ ref, envelope });
  }
  return entries;
}
