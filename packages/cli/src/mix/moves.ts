/** The command's own reasons to refuse a move, and its summary of one. */

import {
  checkMoves,
  describeMisplaced,
  type Misplaced,
  misplacedError,
  moveWarnings,
  type Survey,
  unreadableError,
} from "@engenho/faces/internal";
import { formatReference, type StoreBackend, systemClock } from "@engenho/sdk";
import { checkRoutes } from "../cluster-file/check-routes.ts";
import type { OpenPurpose } from "./purpose.ts";
import { areUnchanged, type Seen } from "./part.ts";
import type { Parts } from "./parts.ts";
import { refuse } from "./refusals.ts";
import type { Match } from "./rules/compare.ts";
import type { Decision } from "./rules/decide.ts";
import { expendableKinds } from "./rules/layout.ts";

/**
 * A move or restore that makes no progress for this long is taken over. A mover first reads every
 * revision, which takes seconds on a slow store and shows no progress.
 */
const stalledMs = 15_000;
const pollMs = 250;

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

/**
 * The advice to move comes last, so that it is given only for a move that is safe.
 *
 * @throws BackendError if the move could lose resources, or the decision does not allow it.
 */
export async function checkMove(
  parts: Parts,
  { layout, matches, changesRoutes, problems }: Decision,
  survey: Survey,
  { manifests = [], onPreview, isRestore }: OpenPurpose & { readonly isRestore: boolean },
): Promise<void> {
  const assembly = parts.assemble();
  const matchOf = (part: StoreBackend): Match | undefined => {
    const index = parts.all.findIndex(({ store }) => store === part);
    return matches.find(({ store }) => store?.index === index);
  };
  const isRefilled = (store: StoreBackend): boolean => isRestore && !!matchOf(store)?.fault;
  const misplaced = survey.misplaced.filter(({ from }) => !isRefilled(from));
  if (misplaced.length > 0) {
    for (const line of summaryOf(misplaced, "would move")) onPreview?.(line);
    if (onPreview) for (const line of await moveWarnings(misplaced)) onPreview(`warning: ${line}`);
    const kinds = [...new Set(misplaced.map(({ ref }) => ref.kind))];
    const [mistake] = await checkRoutes(parts.face, assembly.store, manifests, kinds);
    if (mistake !== undefined) refuse(`resources would move, but a route is wrong: ${mistake}`);
  }
  // The survey only guesses the kinds of a damaged part, and so may have missed what must move.
  if (!isRestore && (layout?.unfinished === "move" || changesRoutes))
    for (const [part, problem] of survey.unreadable)
      if (part.capabilities.snapshot !== "none") throw unreadableError(part, problem);
  refuseMoveToMemory(parts, misplaced);
  if (layout === undefined) refuseExchange(parts, misplaced);
  // A restore replaces both versions, and `refuseDivergedCopies` checks those of a marked move.
  const isMarked = isRestore || Boolean(layout?.unfinished);
  const overwrites = ({ from, to }: Misplaced): boolean =>
    isMarked && matchOf(from) !== undefined && matchOf(to) !== undefined;
  await checkMoves(assembly, { ...survey, misplaced }, overwrites);
  if (problems.some(({ code }) => code === "misplaced")) {
    const unasked = misplaced.filter(({ from }) => !assembly.retired.includes(from));
    const advice = 'preview the move with engenho doctor, and set misplaced: "move" to run it';
    refuseMisplaced(unasked, advice);
  }
  if (problems.some(({ code }) => code === "unmoved") && misplaced.length > 0)
    refuseMisplaced(misplaced, "this command moves nothing: run engenho serve first");
}

function refuseMisplaced(misplaced: readonly Misplaced[], advice: string): never {
  refuse(misplacedError(misplaced, advice).reason, [...describeMisplaced(misplaced), advice]);
}

export function refuseMoveToMemory({ all }: Parts, misplaced: readonly Misplaced[]): void {
  const volatile = new Set(all.filter((one) => one.isVolatile).map(({ store }) => store));
  const doomed = misplaced.find(
    ({ ref, from, to }) =>
      volatile.has(to) && !volatile.has(from) && !expendableKinds.has(ref.kind),
  );
  if (doomed === undefined) return;
  const { ref, from, to } = doomed;
  refuse(
    `${formatReference(ref)} would move from ${from.name} to ${to.name}, which is not durable: put a route to a durable store before that one`,
  );
}

/** Without records, the only sign of another's store is that resources would move both ways. */
function refuseExchange(parts: Parts, misplaced: readonly Misplaced[]): void {
  const otherwise = parts.of(parts.plan.otherwise).store;
  for (const { store, address, isVolatile } of parts.routed) {
    if (store === otherwise || isVolatile) continue;
    const leaving = misplaced.find(({ from, to }) => from === store && to === otherwise);
    if (!leaving || !misplaced.some(({ from, to }) => from === otherwise && to === store)) continue;
    refuse(
      `${address} holds ${formatReference(leaving.ref)} and is not known as a part, so it may be another store: use an empty one, or to take all its resources, first list it under retired instead`,
    );
  }
}

/** Waits while another process moves or restores. Resolves to false if that changes the records. */
export async function hasStalled(
  seen: Seen,
  onProgress: OpenPurpose["onProgress"],
): Promise<boolean> {
  const counts = (): string => [...seen.keys()].map(({ store }) => store.resourceCount()).join();
  onProgress?.("waiting for another command's move or restore");
  for (let quietMs = 0; quietMs < stalledMs;) {
    const before = counts();
    await new Promise<void>((resolve) => void systemClock.setTimeout(resolve, pollMs));
    if (!(await areUnchanged(seen))) return false;
    quietMs = counts() === before ? quietMs + pollMs : 0;
  }
  return true;
}
