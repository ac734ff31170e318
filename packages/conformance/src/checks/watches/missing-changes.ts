/** Finds acknowledged changes that a watch did not deliver and that no replay covers. */

import { prefixLength } from "../prefix-length.ts";
import type { Acknowledged, KnownChanges } from "./known-changes.ts";
import type { WatchReading } from "./read-watch.ts";
import { versionOf } from "./observed-watch.ts";
import { violation, type WatchViolation } from "./watch-violation.ts";

/**
 * A watch may omit a change that happened between its last delivered change and a replay. The call
 * and return times of the changes decide whether it can have happened in that interval.
 */
export function missingChanges(
  reading: WatchReading,
  changes: KnownChanges,
): readonly WatchViolation[] {
  const { watch, seen } = reading;
  const missing: WatchViolation[] = [];
  for (const [resource, acknowledged] of changes.all) {
    if (watch.concerns?.(resource) === false) continue;
    const { delivered = [], unseen = [] } = Object.groupBy(acknowledged, (change) =>
      seen.has(versionBy(change)) ? "delivered" : "unseen",
    );
    if (unseen.length === 0) continue;
    const neighbours = new Neighbours(delivered);
    const holes = holesOf(resource, reading, changes);
    for (const change of unseen) {
      if (holes.some((hole) => fits(change, hole))) continue;
      const place = { rule: "reliable", watch: watch.name, resource } as const;
      const what = `${resource}: an acknowledged change is missing`;
      missing.push(violation(place, what, { operations: [change, ...neighbours.of(change)] }));
    }
  }
  return missing;
}

/** An interval that the watch does not cover: before a replay, or after its last event. */
interface Hole {
  /** A change in the interval returned at or after this time. */
  readonly after: number;
  /** A change in the interval was called by this time. */
  readonly until: number;
}

function holesOf(
  resource: string,
  { watch, segments }: WatchReading,
  changes: KnownChanges,
): readonly Hole[] {
  let after = -Infinity;
  const holes: Hole[] = [];
  for (const segment of segments) {
    const shown = segment.shown.get(resource);
    const source = shown === undefined ? undefined : changes.of(shown);
    // A change that started after the replayed version was acknowledged is newer than the replay.
    holes.push({ after, until: Math.min(segment.at, source?.return ?? Infinity) });
    const lastCall = segment.lastCalls.get(resource);
    after = Math.max(after, source?.call ?? -Infinity, lastCall ?? -Infinity);
  }
  if (watch.final === undefined) holes.push({ after, until: Infinity });
  return holes;
}

function fits(change: Acknowledged, { after, until }: Hole): boolean {
  return change.return >= after && change.call <= until;
}

/** Finds the delivered changes just before and after a missing one, for the failure message. */
class Neighbours {
  readonly #byReturn: readonly Acknowledged[];
  readonly #lastCalledFirst: readonly Acknowledged[];

  constructor(delivered: readonly Acknowledged[]) {
    this.#byReturn = delivered.toSorted((a, b) => a.return - b.return);
    this.#lastCalledFirst = delivered.toSorted((a, b) => b.call - a.call);
  }

  of(change: Acknowledged): readonly Acknowledged[] {
    const ended = prefixLength(this.#byReturn, (each) => each.return < change.call);
    const begun = prefixLength(this.#lastCalledFirst, (each) => each.call > change.return);
    return [this.#byReturn[ended - 1], this.#lastCalledFirst[begun - 1]].filter(
      (each) => each !== undefined,
    );
  }
}

/** The version that a change created. */
function versionBy({ resource, result }: Acknowledged): string {
  return versionOf({ resource, revision: result.revision });
}
