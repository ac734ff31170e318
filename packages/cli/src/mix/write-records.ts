/** Brings the parts' records up to date, so that a crash at any point leaves a mix that opens. */

import { randomUUID } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { BackendError } from "@engenho/sdk";
import type { PartPlan } from "../cluster-file/read-cluster-file.ts";
import { identify, type Identity, refuse } from "./identify.ts";
import type { Part } from "./part.ts";
import type { Parts } from "./parts.ts";
import type { Layout, RecordedPart, RecordedRoute } from "./record.ts";

/** Servers that start together write the same records, and each conflict means progress. */
const maxAttempts = 20;

/** A store that gives one of these errors for its first record is remembered by its address. */
const rejections = new Set(["invalid_manifest", "invalid_reference", "permission_denied"]);

export const busyMessage = "another command is changing this mix: try again when it has finished";

/** Whether the file's routes are the recorded ones, apart from new stores for lost parts. */
export function hasRecordedRoutes(parts: Parts, { layout, found }: Identity): boolean {
  const ids = new Set([null, ...[...found.values()].map(({ id }) => id)]);
  const recorded = layout?.routes.map((one) => (ids.has(one.part) ? one : { ...one, part: "new" }));
  return isDeepStrictEqual(routesOf(parts, found), recorded);
}

/**
 * Whether this is the old file of a rolling change. Its server is restarted after it has stopped,
 * and must not change the routes back.
 */
export function hasReplacedRoutes(parts: Parts, { layout, found }: Identity): boolean {
  const { writer, modifiedAt } = parts.face;
  if (!layout?.previous || layout.writer === writer) return false;
  const { routes, until } = layout.previous;
  const isShared = parts.all.some((part) => part.isShared);
  return isShared && modifiedAt < until && isDeepStrictEqual(routesOf(parts, found), routes);
}

/**
 * Records the file's routes and parts. It writes nothing if they are recorded already.
 *
 * @param checked The identity that the caller has checked.
 * @param sources The parts that resources still have to leave.
 */
export async function recordLayout(
  parts: Parts,
  checked: Identity,
  unfinished: Layout["unfinished"],
  sources: readonly Part[] = [],
): Promise<Identity> {
  const listed = parts.all.filter((part) =>
    sources.includes(part)
      ? !part.isVolatile
      : parts.routed.includes(part) && parts.isEssential(part),
  );
  for (let attempt = 1; ; attempt++) {
    const identity = identify(parts);
    if (hasChangedMeanwhile(parts, checked, identity, unfinished)) refuse(busyMessage);
    try {
      const found = await withIds(listed, identity);
      const routes = routesOf(parts, found);
      const layout = {
        generation: identity.layout?.generation ?? 0,
        oldest: identity.layout?.oldest ?? 0,
        isSettled: staysSettled(identity, routes),
        writer: parts.face.writer,
        isAdopted: identity.layout?.isAdopted ?? listed.some(({ isEmpty }) => !isEmpty),
        parts: [...found.values()],
        routes,
        previous: previousOf(identity.layout, routes),
        unfinished,
      };
      await writeLayout(parts, identity, layout, found);
      if (unfinished !== "move") await settle(parts);
      return identify(parts);
    } catch (error) {
      if (!BackendError.is(error, "conflict") || attempt === maxAttempts) throw error;
      await parts.readRecords();
    }
  }
}

function staysSettled({ layout, found }: Identity, routes: Layout["routes"]): boolean {
  if (layout === undefined) return true;
  return (
    layout.isSettled &&
    layout.unfinished !== "move" &&
    isDeepStrictEqual(layout.routes, routes) &&
    [...found].every(([part, { key }]) => part.key === key)
  );
}

/** This is a second write, because only now has every part reached the generation. */
async function settle(parts: Parts): Promise<void> {
  const identity = identify(parts);
  const { layout, found } = identity;
  if (layout === undefined || layout.isSettled) return;
  await writeLayout(
    parts,
    identity,
    { ...layout, oldest: layout.generation, isSettled: true },
    found,
  );
}

function previousOf(before: Layout | undefined, routes: Layout["routes"]): Layout["previous"] {
  if (before === undefined) return null;
  if (isDeepStrictEqual(before.routes, routes)) return before.previous;
  return { routes: before.routes, until: Date.now() };
}

function hasChangedMeanwhile(
  parts: Parts,
  checked: Identity,
  now: Identity,
  unfinished: Layout["unfinished"],
): boolean {
  if (now.lost.length > checked.lost.length) return true;
  if (now.layout?.generation === checked.layout?.generation) return false;
  if (unfinished === "move") return true;
  const expected = [null, unfinished, checked.layout?.unfinished];
  return !hasRecordedRoutes(parts, now) || !expected.includes(now.layout?.unfinished);
}

/** A layout lists only parts that already have their ids. Others would look lost after a crash. */
async function withIds(
  listed: readonly Part[],
  { mix, found }: Identity,
): Promise<ReadonlyMap<Part, RecordedPart>> {
  const recorded = new Map<Part, RecordedPart>();
  for (const part of listed) {
    const { id, hasRecord } = found.get(part) ?? (await join(part, mix));
    recorded.set(part, { id, address: part.address, key: part.key, hasRecord });
  }
  return recorded;
}

async function join(part: Part, mix: string): Promise<Pick<RecordedPart, "id" | "hasRecord">> {
  const earlier = part.membershipIn(mix)?.part;
  if (earlier) return { id: earlier, hasRecord: true };
  const id = randomUUID();
  if (!part.slot.isUsable) return { id, hasRecord: false };
  try {
    await part.setMemberships([...part.membershipsBesides(mix), { mix, part: id, layout: null }]);
    return { id, hasRecord: true };
  } catch (error) {
    if (BackendError.is(error) && rejections.has(error.code)) return { id, hasRecord: false };
    throw error;
  }
}

/** Writes the layout, under a new generation if it has changed, to each part that lacks it. */
export async function writeLayout(
  parts: Parts,
  before: Identity,
  wanted: Layout,
  found: ReadonlyMap<Part, RecordedPart>,
): Promise<void> {
  const { mix } = before;
  // The clock puts this layout above any that only a lost part has seen.
  const generation = Math.max(wanted.generation + 1, Date.now());
  const layout = isDeepStrictEqual(wanted, before.layout) ? wanted : { ...wanted, generation };
  // Every start needs the earlier parts, so writing those first means that it sees this layout.
  const ordered = parts.all.toSorted(
    (a, b) =>
      Number(before.found.has(b) && found.has(b)) - Number(before.found.has(a) && found.has(a)),
  );
  for (const part of ordered) {
    const recorded = found.get(part);
    // A part that is not listed still gets the layout, so that it shows the loss of all others.
    const wasWitness = part.membershipIn(mix)?.part === null;
    const isWitness = parts.routed.includes(part) && (wasWitness || !parts.isEssential(part));
    if (!(recorded?.hasRecord ?? (isWitness && part.slot.isUsable))) continue;
    const membership = { mix, part: recorded?.id ?? null, layout };
    if (!isDeepStrictEqual(part.membershipIn(mix), membership))
      await part.setMemberships([...part.membershipsBesides(mix), membership]);
  }
}

function routesOf(parts: Parts, found: ReadonlyMap<Part, RecordedPart>): readonly RecordedRoute[] {
  const idOf = (plan: PartPlan): string | null => {
    const part = parts.of(plan);
    return parts.isEssential(part) ? (found.get(part)?.id ?? "new") : null;
  };
  const routes = parts.plan.routes.map(({ kinds, namespaces, store }) => ({
    ...(kinds && { kinds: kinds.map(({ value }) => value).sort() }),
    ...(namespaces && { namespaces: namespaces.toSorted() }),
    part: idOf(store),
  }));
  return [...routes, { part: idOf(parts.plan.otherwise) }];
}
