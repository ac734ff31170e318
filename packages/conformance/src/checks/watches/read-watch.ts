/**
 * Replays a watch's events as a correct reader would, and finds events that are inconsistent with
 * earlier ones.
 */

import type { KnownChanges } from "./known-changes.ts";
import {
  type ObservedChange,
  type ObservedEvent,
  type ObservedWatch,
  type ShownResource,
  versionOf,
} from "./observed-watch.ts";
import { showEvent, violation, type WatchRule, type WatchViolation } from "./watch-violation.ts";

/** The events from one replay to the next. */
interface Segment {
  /** The resources that the replay delivered. */
  readonly shown: Map<string, ShownResource>;
  /** The time at which the replay ended; Infinity while it is in progress. */
  at: number;
  /** For each resource, the latest call time among the changes delivered after the replay. */
  readonly lastCalls: Map<string, number>;
}

/** Two consecutive versions of a resource, delivered without a replay between them. */
interface Step {
  readonly resource: string;
  /** The previous revision, or `deleted after <revision>`. */
  readonly from: string;
  /** The new revision, or `deleted`. */
  readonly to: string;
  readonly event: ObservedChange;
}

/** The result of replaying one watch. */
export interface WatchReading {
  readonly watch: ObservedWatch;
  readonly segments: readonly Segment[];
  readonly steps: readonly Step[];
  /** The resources that exist according to this watch, after its last event. */
  readonly known: ReadonlyMap<string, ShownResource>;
  /** Every version that was delivered. */
  readonly seen: ReadonlySet<string>;
  readonly violations: readonly WatchViolation[];
}

/** Replays one watch. `cursors` maps the cursors of all watches' live events to their changes. */
export function readWatch(
  watch: ObservedWatch,
  changes: KnownChanges,
  cursors: ReadonlyMap<string, ObservedChange>,
): WatchReading {
  const reader = new WatchReader(watch, changes, cursors);
  for (const event of watch.events) reader.read(event);
  return reader;
}

class WatchReader implements WatchReading {
  readonly watch: ObservedWatch;
  readonly segments: Segment[];
  readonly steps: Step[] = [];
  readonly known = new Map<string, ShownResource>();
  readonly seen = new Set<string>();
  readonly violations: WatchViolation[] = [];
  readonly #changes: KnownChanges;
  readonly #cursors: ReadonlyMap<string, ObservedChange>;
  /** Versions that were delivered as replaced or deleted. */
  readonly #passed = new Set<string>();
  /** The last revision of each resource that was delivered as deleted. */
  readonly #deleted = new Map<string, string>();
  /** For each resource, the live change with the latest call time. */
  readonly #latest = new Map<string, ObservedChange>();
  #segment: Segment;

  constructor(
    watch: ObservedWatch,
    changes: KnownChanges,
    cursors: ReadonlyMap<string, ObservedChange>,
  ) {
    this.watch = watch;
    this.#changes = changes;
    this.#cursors = cursors;
    this.#segment = { shown: new Map(), at: watch.knew?.at ?? Infinity, lastCalls: new Map() };
    this.segments = [this.#segment];
    for (const each of watch.knew?.resources ?? []) this.#show(each);
  }

  read(event: ObservedEvent): void {
    if (event.type === "reset") this.#startOver();
    else if (event.type === "bookmark") this.#mark(event);
    else if (this.#segment.at === Infinity) this.#replayed(event);
    else this.#live(event);
  }

  #startOver(): void {
    this.known.clear();
    this.#deleted.clear();
    this.#segment = { shown: new Map(), at: Infinity, lastCalls: new Map() };
    this.segments.push(this.#segment);
  }

  #mark(event: Extract<ObservedEvent, { readonly type: "bookmark" }>): void {
    if (this.#segment.at === Infinity) this.#segment.at = event.at;
    const change = event.cursor === undefined ? undefined : this.#cursors.get(event.cursor);
    if (change === undefined || !this.#concerns(change.resource)) return;
    const isDelivered =
      change.type === "deleted"
        ? this.known.get(change.resource)?.revision !== change.revision
        : this.seen.has(versionOf(change));
    if (isDelivered) return;
    this.#report("bookmarkable", change.resource, "a bookmark is ahead of an undelivered change", [
      event,
      change,
    ]);
  }

  #replayed(event: ObservedChange): void {
    const { resource } = event;
    if (event.type !== "added")
      this.#report("faithful", resource, `a replay contains a ${event.type} event`, [event]);
    else if (this.#segment.shown.has(resource))
      this.#report("unique", resource, "a replay shows it twice", [event]);
    this.#checkAgainstWrite(event);
    this.#show(event);
  }

  #live(event: ObservedChange): void {
    const { resource, revision } = event;
    const before = this.known.get(resource);
    if ((event.type === "added") !== (before === undefined)) {
      const was =
        before === undefined
          ? "the reader does not have it"
          : `the reader has it as ${before.revision}`;
      this.#report("reliable", resource, `${event.type} arrived although ${was}`, [event]);
    }
    if (event.type === "deleted") this.#removed(event, before);
    else {
      if (this.seen.has(versionOf(event)))
        this.#report("unique", resource, `${revision} was delivered twice`, [event]);
      this.#checkAgainstWrite(event);
      this.#checkType(event);
      this.#checkOrder(event);
      this.seen.add(versionOf(event));
      const from = before?.revision ?? deletedAfter(this.#deleted.get(resource));
      if (from !== undefined) this.steps.push({ resource, from, to: revision, event });
      if (before !== undefined) this.#passed.add(versionOf(before));
      this.known.set(resource, event);
    }
  }

  #removed(event: ObservedChange, before: ShownResource | undefined): void {
    const { resource, revision, body } = event;
    if (before !== undefined && (before.revision !== revision || before.body !== body))
      this.#report(
        "faithful",
        resource,
        `the deleted event differs from the last delivered version, ${before.revision}`,
        [event],
      );
    if (before !== undefined)
      this.steps.push({ resource, from: before.revision, to: "deleted", event });
    this.known.delete(resource);
    this.#passed.add(versionOf(event));
    this.#deleted.set(resource, revision);
  }

  #show(shown: ShownResource): void {
    this.#segment.shown.set(shown.resource, shown);
    this.known.set(shown.resource, shown);
    this.seen.add(versionOf(shown));
  }

  /** Checks that the event matches a write. */
  #checkAgainstWrite(event: ObservedChange): void {
    const { resource, revision, body } = event;
    if (this.#passed.has(versionOf(event)))
      this.#report(
        "ordered",
        resource,
        `${revision} was delivered after it had been replaced or deleted`,
        [event],
      );
    const change = this.#changes.of(event);
    if (change === undefined) {
      if (this.#changes.unknownOnes(event, event.at) === 0)
        this.#report("faithful", resource, `no client wrote ${showEvent(event)}`, [event]);
      return;
    }
    if (change.input.body !== body)
      this.#report(
        "faithful",
        resource,
        "the event's body differs from the written one",
        [event],
        [change],
      );
    if (change.call > event.at)
      this.#report(
        "faithful",
        resource,
        "the event arrived before its write was called",
        [event],
        [change],
      );
  }

  #checkType(event: ObservedChange): void {
    const change = this.#changes.of(event);
    if (change === undefined || (change.result.type === "created") === (event.type === "added"))
      return;
    const what = `a write that returned ${change.result.type} was delivered as ${event.type}`;
    this.#report("faithful", event.resource, what, [event], [change]);
  }

  #checkOrder(event: ObservedChange): void {
    const change = this.#changes.of(event);
    if (change === undefined) return;
    const { lastCalls } = this.#segment;
    lastCalls.set(
      event.resource,
      Math.max(change.call, lastCalls.get(event.resource) ?? -Infinity),
    );
    const latest = this.#latest.get(event.resource);
    const later = latest === undefined ? undefined : this.#changes.of(latest);
    if (latest !== undefined && later !== undefined && change.return < later.call)
      this.#report(
        "ordered",
        event.resource,
        "an earlier change was delivered after a later one",
        [latest, event],
        [change, later],
      );
    if (later === undefined || change.call > later.call) this.#latest.set(event.resource, event);
  }

  #concerns(resource: string): boolean {
    return this.watch.concerns?.(resource) ?? true;
  }

  #report(
    rule: WatchRule,
    resource: string,
    what: string,
    events: readonly ObservedEvent[],
    operations: Parameters<typeof violation>[2]["operations"] = [],
  ): void {
    const place = { rule, watch: this.watch.name, resource };
    this.violations.push(violation(place, `${resource}: ${what}`, { events, operations }));
  }
}

function deletedAfter(revision: string | undefined): string | undefined {
  return revision === undefined ? undefined : `deleted after ${revision}`;
}
