/** Joins the facts of a mix's parts, and divides the facts of a snapshot among them. */

import type { RestoreOptions, SnapshotFacts, StoreBackend } from "@engenho/sdk";
import { isInScope, joinLists, namesIn, scopeOf } from "@engenho/sdk/internal";
import type { Placement } from "./routing.ts";

/** The mix has seen a kind in a namespace if the part that stores it there has. */
export function joinFacts(
  placement: Placement,
  byPart: ReadonlyMap<StoreBackend, SnapshotFacts>,
): SnapshotFacts {
  const all = [...byPart.values()];
  const scope = scopeOf(
    [placement.names, ...all.flatMap((facts) => namesIn(facts.scope))],
    (place) => isInScope(byPart.get(placement.partOf(place))?.scope, place),
  );
  const finished = joinLists(...all.map((facts) => facts.finished));
  // A claim and its volume may be in different parts, which then both know the pair.
  const pairs = joinLists(...all.map((facts) => facts.volumes));
  const volumes = pairs && [...new Map(pairs.map((pair) => [pair.volume, pair])).values()];
  return { ...(scope && { scope }), ...(finished && { finished }), ...(volumes && { volumes }) };
}

/** A part of which the source has seen everything gets no scope, and so is replaced as a whole. */
export function optionsOfPart(
  placement: Placement,
  part: StoreBackend,
  options: RestoreOptions,
): RestoreOptions {
  const { scope, ...others } = options.facts ?? {};
  if (scope === undefined) return options;
  const ownScope = scopeOf(
    [placement.names, ...namesIn(scope)],
    (place) => placement.partOf(place) !== part || isInScope(scope, place),
  );
  return ownScope === undefined ? { ...options, facts: others } : options;
}
