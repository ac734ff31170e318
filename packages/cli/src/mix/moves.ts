/** The command's own reasons to refuse a move, and its summary of one. */

import { setTimeout as sleep } from "node:timers/promises";
import { type Misplaced, type Survey, unreadableError } from "@engenho/faces/internal";
import { formatReference } from "@engenho/sdk";
import { forgetCommand, type Identity, refuse } from "./identify.ts";
import type { Part } from "./part.ts";
import { expendableKinds, type Parts } from "./parts.ts";
import { busyMessage, hasRecordedRoutes } from "./write-records.ts";

/** A move that makes no progress for this long is taken to be interrupted. */
const stalledMs = 3_000;

/** One line for each kind and pair of parts, such as `Secret: moved 2 from ./rest to ./secrets`. */
export function summaryOf(
  moves: readonly Misplaced[],
  verb: "moved" | "would move",
): readonly string[] {
  return [...Map.groupBy(moves, ({ ref }) => ref.kind)].flatMap(([kind, ofKind]) => {
    const byParts = Map.groupBy(ofKind, ({ from, to }) => `from ${from.name} to ${to.name}`);
    return [...byParts].map(([between, { length }]) => `${kind}: ${verb} ${length} ${between}`);
  });
}

export function sourcesOf(parts: Parts, { misplaced }: Survey): readonly Part[] {
  return parts.all.filter(({ store }) => misplaced.some(({ from }) => from === store));
}

/** A warning, or a reason not to move or restore, if another cluster file uses one of the parts. */
export function sharingProblem(parts: Parts, { mix }: Identity): string | undefined {
  const part = parts.all.find((one) => one.membershipsBesides(mix).length > 0);
  if (part === undefined) return undefined;
  return `another cluster file also uses ${part.address}, so moves and restores are refused: give that file a copy of its own, and then run ${forgetCommand(parts, part.address)}`;
}

/** @throws BackendError `conflict` if the move could lose resources or take another store's. */
export function checkMoveIsSafe(parts: Parts, identity: Identity, survey: Survey): void {
  const { layout } = identity;
  const { misplaced, unreadable } = survey;
  // The survey only guesses the kinds of a damaged part, and so may have missed what must move.
  if (layout?.unfinished === "move" || (layout && !hasRecordedRoutes(parts, identity)))
    for (const [part, problem] of unreadable)
      if (part.capabilities.snapshot !== "none") throw unreadableError(part, problem);
  if (misplaced.length === 0) return;

  const sharing = sharingProblem(parts, identity);
  if (sharing !== undefined) refuse(sharing);
  const volatile = new Set(parts.all.filter((one) => one.isVolatile).map(({ store }) => store));
  const doomed = misplaced.find(
    ({ ref, from, to }) =>
      volatile.has(to) && !volatile.has(from) && !expendableKinds.has(ref.kind),
  );
  if (doomed !== undefined) {
    const { ref, from, to } = doomed;
    refuse(
      `${formatReference(ref)} would move from ${from.name} to ${to.name}, which is not durable: put a route to a durable store before that one`,
    );
  }
  for (const part of parts.routed) {
    const leaving = misplaced.find(({ from, to }) => from === part.store && to !== from);
    if (leaving === undefined || !isForeign(parts, identity, part, misplaced)) continue;
    refuse(
      `${part.address} holds ${formatReference(leaving.ref)} and is not known as a part, so it may be another store: use an empty one, or to take all its resources, first list it under retired instead`,
    );
  }
}

/**
 * Shared parts have no lock. With two movers, the slower one could write a resource again after the
 * faster one has finished and a client has deleted it.
 */
export async function refuseRunningMove({ all }: Parts, { layout }: Identity): Promise<void> {
  if (layout?.unfinished !== "move" || !all.some(({ isShared }) => isShared)) return;
  const counts = (): string => all.map(({ store }) => store.resourceCount()).join();
  const before = counts();
  await sleep(stalledMs);
  if (counts() !== before) refuse(busyMessage);
}

function isForeign(
  parts: Parts,
  { mix, layout, found }: Identity,
  part: Part,
  misplaced: readonly Misplaced[],
): boolean {
  if (part.isVolatile) return false;
  if (layout !== undefined) return !found.has(part) && !part.membershipIn(mix)?.layout;
  // Without records, the only sign is that it would exchange resources with `otherwise`.
  const otherwise = parts.of(parts.plan.otherwise).store;
  return (
    part.store !== otherwise &&
    misplaced.some(({ from, to }) => from === otherwise && to === part.store) &&
    misplaced.some(({ from, to }) => from === part.store && to === otherwise)
  );
}
