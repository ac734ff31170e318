/** Checks the events of watches against the history of concurrent writers. */

import type { Operation } from "../linearizability/operation.ts";
import { KnownChanges } from "./known-changes.ts";
import { missingChanges } from "./missing-changes.ts";
import { type ObservedChange, type ObservedWatch, versionOf } from "./observed-watch.ts";
import { readWatch, type WatchReading } from "./read-watch.ts";
import { violation, type WatchViolation } from "./watch-violation.ts";

/** The result of {@link checkWatches}. */
export type WatchVerdict =
  | {
      /** Every event is consistent with the history, and none is missing. */
      readonly verdict: "ok";
      /** The number of events checked. */
      readonly events: number;
    }
  | {
      /** At least one rule is violated. */
      readonly verdict: "illegal";
      /** The number of events checked. */
      readonly events: number;
      /** Every violation, grouped by watch. Never empty. */
      readonly violations: readonly WatchViolation[];
    };

/**
 * Checks that each watch delivered every acknowledged change once, in order and as written, unless
 * a `reset` and a replay cover it. Also checks that all watches agree on the order of each
 * resource's changes, that no bookmark is ahead of an undelivered change, and that each reader ends
 * with the final state. Changes are matched by resource and revision, so the history must include
 * revisions.
 *
 * @example
 * const put = { client: 1, resource: "a", input: { verb: "apply", body: "1" } } as const;
 * const history = [
 *   { ...put, result: { type: "created", revision: "r1" }, call: 2, return: 3 },
 * ] as const;
 * const events = [{ type: "bookmark", at: 1 }] as const;
 * const final = [{ resource: "a", body: "1", revision: "r1" }];
 * checkWatches(history, [{ name: "all", events, final }]).verdict;
 * // "illegal": the write is missing
 */
export function checkWatches(
  history: readonly Operation[],
  watches: readonly ObservedWatch[],
): WatchVerdict {
  const changes = new KnownChanges(history);
  const cursors = liveCursors(watches);
  const readings = watches.map((watch) => readWatch(watch, changes, cursors));
  const violations = [
    ...readings.flatMap((reading) => [
      ...reading.violations,
      ...missingChanges(reading, changes),
      ...endOf(reading),
    ]),
    ...disagreements(readings),
    ...inventions(watches, changes),
  ];
  const events = watches.reduce((sum, watch) => sum + watch.events.length, 0);
  return violations.length === 0
    ? { verdict: "ok", events }
    : { verdict: "illegal", events, violations };
}

/** Maps the cursor of each live event to its change. Cursors in a replay identify no change. */
function liveCursors(watches: readonly ObservedWatch[]): ReadonlyMap<string, ObservedChange> {
  const cursors = new Map<string, ObservedChange>();
  for (const { knew, events } of watches) {
    let isReplay = knew === undefined;
    for (const event of events) {
      if (event.type === "reset") isReplay = true;
      else if (event.type === "bookmark") isReplay = false;
      else if (!isReplay && event.cursor !== undefined) cursors.set(event.cursor, event);
    }
  }
  return cursors;
}

/** The differences between the reader's final copy and the final state. */
function endOf({ watch, known }: WatchReading): readonly WatchViolation[] {
  if (watch.final === undefined) return [];
  const there = new Map(watch.final.map((each) => [each.resource, each]));
  const delivered = Map.groupBy(
    watch.events.filter((event) => "resource" in event),
    ({ resource }) => resource,
  );
  const resources = new Set([...there.keys(), ...known.keys()]);
  return [...resources].flatMap((resource) => {
    const [has, is] = [known.get(resource), there.get(resource)];
    if (has?.revision === is?.revision && has?.body === is?.body) return [];
    const what = `${resource}: the reader ends up with ${has?.revision ?? "nothing"}, but the store has ${is?.revision ?? "nothing"}`;
    const place = { rule: "reliable", watch: watch.name, resource } as const;
    return [violation(place, what, { events: delivered.get(resource)?.slice(-3) ?? [] })];
  });
}

/**
 * Finds two watches that deliver different changes after the same state. One of them lost or
 * reordered an event.
 */
function disagreements(readings: readonly WatchReading[]): readonly WatchViolation[] {
  const first = new Map<
    string,
    { readonly to: string; readonly event: ObservedChange; readonly watch: string }
  >();
  const found: WatchViolation[] = [];
  for (const { watch, steps } of readings) {
    for (const { resource, from, to, event } of steps) {
      const before = versionOf({ resource, revision: from });
      const other = first.get(before);
      if (other === undefined) first.set(before, { to, event, watch: watch.name });
      else if (other.to !== to) {
        const what = `${resource}: ${from} is followed by ${to} here, but by ${other.to} in ${other.watch}`;
        const place = { rule: "ordered", watch: watch.name, resource } as const;
        found.push(violation(place, what, { events: [event, other.event] }));
      }
    }
  }
  return found;
}

/**
 * Finds bodies with more unexplained revisions than there were writes with an unknown outcome. Each
 * write happens at most once.
 */
function inventions(
  watches: readonly ObservedWatch[],
  changes: KnownChanges,
): readonly WatchViolation[] {
  const byState = new Map<
    string,
    Map<string, { readonly event: ObservedChange; readonly watch: string }>
  >();
  for (const { name, events } of watches) {
    for (const event of events) {
      if (!("resource" in event) || changes.of(event) !== undefined) continue;
      const key = JSON.stringify([event.resource, event.body]);
      const revisions = byState.getOrInsertComputed(key, () => new Map());
      revisions.set(event.revision, { event, watch: name });
    }
  }
  return [...byState.values()].flatMap((revisions) => {
    const shown = [...revisions.values()];
    const [one] = shown;
    if (one === undefined) return [];
    const writes = changes.unknownOnes(one.event, Infinity);
    // A body that no client wrote is reported by `readWatch`.
    if (writes === 0 || shown.length <= writes) return [];
    const { resource } = one.event;
    const what = `${resource}: ${shown.length} revisions were delivered for only ${writes} writes with an unknown outcome`;
    const place = { rule: "unique", watch: one.watch, resource } as const;
    return [violation(place, what, { events: shown.map(({ event }) => event) })];
  });
}
