/** Mutants whose watches deliver wrong events. */

import { setImmediate as nextTurn } from "node:timers/promises";
import type { Resource, Revision, StoreBackend, WatchEvent } from "@engenho/sdk";
import { inMemory } from "../subjects/bug.ts";
import type { Mutant, Reached } from "../mutant.ts";
import {
  changing,
  changingInitialState,
  distorting,
  type Events,
  opening,
  watchWith,
} from "../subjects/watch-bug.ts";

export const watchEventMutants: readonly Mutant[] = [
  {
    id: "watch-replays-in-reverse",
    title: "replays the present state in reverse order",
    breaks: ["WATCH-001", "WATCH-014", "WATCH-015", "WATCH-017", "WATCH-029", "WATCH-035"],
    says: /initial state/,
    make: inMemory(changingInitialState((events) => events.toReversed())),
  },
  {
    id: "watch-begins-with-reset",
    title: "begins a watch of a namespace without resources with a reset",
    breaks: ["WATCH-002"],
    says: /was reset/,
    make: inMemory(
      opening(async (inner, [kind, namespace, format, options], reached) => {
        const watch = await inner.watch(kind, namespace, format, options);
        const { items } = await inner.list(kind, namespace, format);
        if (items.length > 0 || namespace === undefined) return watch;
        reached();
        return watchWith(watch, resetFirst(watch));
      }),
    ),
  },
  {
    id: "watch-update-as-added",
    title: "announces an update as added",
    breaks: [
      "WATCH-003",
      "CONC-009",
      "WATCH-007",
      "WATCH-011",
      "WATCH-012",
      "WATCH-014",
      "WATCH-015",
      "WATCH-020",
      "WATCH-032",
    ],
    make: inMemory(
      changing((event) => (event.type === "modified" ? { ...event, type: "added" } : event)),
    ),
  },
  {
    id: "watch-deleted-without-body",
    title: "delivers deleted without the body",
    breaks: [
      "WATCH-004",
      "WATCH-007",
      "WATCH-012",
      "WATCH-014",
      "WATCH-015",
      "WATCH-032",
      "WATCH-033",
    ],
    make: inMemory(
      changing((event) =>
        event.type === "deleted" ? withResource(event, { body: new Uint8Array() }) : event,
      ),
    ),
  },
  {
    id: "watch-deleted-with-first-body",
    title: "delivers deleted with the body that the resource was created with",
    breaks: ["WATCH-004", "WATCH-007", "WATCH-012"],
    make: inMemory(rememberingFirstBodies),
  },
  {
    id: "watch-mislabels-format",
    title: "labels every event with the requested format",
    breaks: ["WATCH-008"],
    says: /expected "native", got "yaml"/,
    make: inMemory((inner, reached) => ({
      watch: async (kind, namespace, format, options) => {
        const bug = changing((event) =>
          "resource" in event && event.resource.format !== format
            ? withResource(event, { format })
            : event,
        );
        return (bug(inner, reached).watch ?? inner.watch)(kind, namespace, format, options);
      },
    })),
  },
  {
    id: "watch-omits-cluster-scoped",
    title: "omits cluster-scoped resources from a watch on all namespaces",
    breaks: ["WATCH-010"],
    make: inMemory(
      changing((event) =>
        "resource" in event && event.resource.ref.namespace === undefined ? undefined : event,
      ),
    ),
  },
  {
    id: "watch-modified-twice",
    title: "delivers modifications twice",
    breaks: [
      "WATCH-012",
      "CONC-009",
      "WATCH-003",
      "WATCH-004",
      "WATCH-007",
      "WATCH-011",
      "WATCH-014",
      "WATCH-015",
      "WATCH-020",
      "WATCH-032",
    ],
    make: inMemory(
      distorting(async function* (events, reached) {
        for await (const event of events) {
          yield event;
          if (event.type !== "modified") continue;
          reached();
          yield event;
        }
      }),
    ),
  },
  {
    id: "watch-reorders-resource",
    title: "delivers a modification before the one that came first",
    breaks: ["WATCH-012", "CONC-009", "WATCH-003", "WATCH-007", "WATCH-014", "WATCH-034"],
    mayFail: ["WATCH-015", "WATCH-032"],
    make: inMemory(swappingModifications),
  },
  {
    id: "watch-competes-for-events",
    title: "delivers each event to only one of several watches",
    breaks: ["WATCH-013"],
    says: /did not deliver/,
    make: inMemory(competesForEvents),
  },
  {
    id: "watch-unmarked-overflow",
    title: "drops events on overflow without sending a reset",
    breaks: ["WATCH-019", "WATCH-017", "WATCH-029", "WATCH-035"],
    says: /"waiting-/,
    make: inMemory(distorting(hidesResets)),
  },
  {
    id: "watch-counts-replay-as-waiting",
    title: "counts the initial state against bufferLimit",
    breaks: ["WATCH-021"],
    says: /was reset/,
    make: inMemory(
      changingInitialState((events, bufferLimit) =>
        events.length > bufferLimit ? [{ type: "reset", reason: "too much" }, ...events] : events,
      ),
    ),
  },
  {
    id: "watch-shares-bodies",
    title: "gives every watch the same buffer",
    breaks: ["WATCH-027"],
    says: /overwritten by a reader/,
    make: inMemory(sharesBodies),
  },
  {
    id: "watch-resets-twice",
    title: "delivers each reset twice",
    breaks: ["WATCH-029"],
    says: /resets for one restore: expected 1, got 2/,
    make: inMemory(
      distorting(async function* (events, reached) {
        for await (const event of events) {
          yield event;
          if (event.type !== "reset") continue;
          reached();
          yield event;
        }
      }),
    ),
  },
  {
    id: "watch-forgets-deletions",
    title: "delivers a recreated resource as modified",
    breaks: ["WATCH-033", "CONC-009", "WATCH-011", "WATCH-012"],
    says: /"modified" .* does not have that resource/,
    make: inMemory(
      distorting(async function* (events, reached) {
        const known = new Set<string>();
        for await (const event of events) {
          const name = "resource" in event ? JSON.stringify(event.resource.ref) : "";
          if (event.type === "reset") known.clear();
          if (event.type === "added" && known.has(name)) {
            reached();
            yield { ...event, type: "modified" };
          } else yield event;
          known.add(name);
        }
      }),
    ),
  },
];

async function* resetFirst(events: Events): Events {
  yield { type: "reset", reason: "for no reason" };
  yield* events;
}

function withResource<T extends Extract<WatchEvent, { resource: Resource }>>(
  event: T,
  parts: Partial<Resource>,
): T {
  return { ...event, resource: { ...event.resource, ...parts } };
}

/** Drops each reset and the state after it, but not the bookmark. */
async function* hidesResets(events: Events, reached: () => void): Events {
  let isHiding = false;
  for await (const event of events) {
    if (event.type === "reset") isHiding = true;
    else if (event.type === "bookmark") isHiding = false;
    if (isHiding) reached();
    else yield event;
  }
}

function rememberingFirstBodies(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  const first = new Map<string, Uint8Array>();
  const bug = changing((event) => {
    if (!("resource" in event)) return event;
    const { ref, format, body } = event.resource;
    const key = JSON.stringify([ref.kind, ref.namespace, ref.name, format]);
    if (event.type === "added" || !first.has(key)) first.set(key, body.slice());
    return event.type === "deleted" ? withResource(event, { body: first.get(key) ?? body }) : event;
  });
  return bug(inner, reached);
}

/** Holds back a modification until the next event for its resource, or until no event is ready. */
function swappingModifications(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  const bug = distorting(async function* (events) {
    const iterator = events[Symbol.asyncIterator]();
    let held: Change | undefined;
    try {
      for (let next = iterator.next(); ; next = iterator.next()) {
        if (held !== undefined && !(await isThere(next))) {
          yield held;
          held = undefined;
        }
        const { value: event, done } = await next;
        if (done === true) return;
        if (held === undefined) {
          if (event.type === "modified") held = event;
          else yield event;
          continue;
        }
        // A bookmark that overtakes a change is the same bug.
        if (event.type === "bookmark") reached();
        yield event;
        if (nameOf(event) !== held.resource.ref.name) continue;
        reached();
        yield held;
        held = undefined;
      }
    } finally {
      await iterator.return?.();
    }
  });
  return bug(inner, reached);
}

type Change = Extract<WatchEvent, { resource: Resource }>;

function nameOf(event: WatchEvent): string | undefined {
  return "resource" in event ? event.resource.ref.name : undefined;
}

/** Whether the next event arrives within one turn. */
async function isThere(next: Promise<IteratorResult<WatchEvent>>): Promise<boolean> {
  // The caller awaits `next` too, and handles its rejection.
  const result = await Promise.race([next.catch(() => true), nextTurn()]);
  return result !== undefined;
}

/** In the namespace `crowded`, only the first watch to receive an event delivers it. */
function competesForEvents(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  const taken = new Set<Revision>();
  const bug = changing((event) => {
    if (!("resource" in event) || event.resource.ref.namespace !== "crowded") return event;
    if (taken.has(event.resource.revision)) return undefined;
    taken.add(event.resource.revision);
    return event;
  });
  return bug(inner, reached);
}

function sharesBodies(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  const bodies = new Map<string, Uint8Array>();
  const bug = changing((event) => {
    if (!("resource" in event)) return event;
    const { revision, format, body } = event.resource;
    const key = `${revision} ${format}`;
    const shared = bodies.get(key);
    if (shared !== undefined) return withResource(event, { body: shared });
    bodies.set(key, body);
    return event;
  });
  return bug(inner, reached);
}
