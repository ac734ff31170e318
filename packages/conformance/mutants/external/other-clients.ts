/** Mutants that mishandle other clients' writes. */

import { setImmediate as nextTurn } from "node:timers/promises";
import type { Subject } from "@engenho/conformance";
import {
  type ApplyResult,
  BackendError,
  decodeEnvelope,
  type Driver,
  type Expected,
  referenceKey,
  type ResourceRef,
  type Revision,
  type StoreBackend,
  type WatchEvent,
} from "@engenho/sdk";
import type { Bug } from "../subjects/bug.ts";
import { fencedRestore } from "../subjects/fenced-restore.ts";
import {
  followed,
  type FollowedBug,
  type FollowedChanges,
  type FollowedDriver,
  followedMemory,
} from "../subjects/followed-memory.ts";
import { type FollowedSystem, isExternal } from "../subjects/followed-system.ts";
import type { Mutant, Reached } from "../mutant.ts";
import { changing, distorting, opening, watchWith } from "../subjects/watch-bug.ts";

export const externalMutants: readonly Mutant[] = [
  {
    id: "theirs-unlisted-at-first",
    title: "caches lists until its own next write",
    breaks: ["EXT-001"],
    make: followed({ backend: listsAsBefore }),
  },
  {
    id: "theirs-uncounted",
    title: "counts only the resources that it created and deleted itself",
    breaks: ["EXT-001", "EXT-013"],
    make: followed({ backend: countsItsOwn }),
  },
  {
    id: "theirs-keep-revisions",
    title: "keeps the revision when another client replaces the body",
    breaks: ["EXT-002", "EXT-008", "EXT-009"],
    make: followed({ driver: keepsRevisions }),
  },
  {
    id: "theirs-numbered-anew",
    title: "restarts a resource's revisions when another client recreates it",
    breaks: ["EXT-002"],
    make: followed({ driver: restartsRevisions }),
  },
  {
    id: "theirs-not-in-snapshots",
    title: "caches its snapshot until its own next write",
    breaks: ["EXT-003"],
    make: followed({ backend: remembersSnapshots }),
  },
  {
    id: "theirs-removed-in-silence",
    title: "does not deliver other clients' deletes to watches",
    breaks: ["EXT-004"],
    hangs: true,
    make: followed({
      backend: changing((event) =>
        event.type === "deleted" && isExternal(event.resource.revision) ? undefined : event,
      ),
    }),
  },
  {
    id: "theirs-always-added",
    title: "delivers other clients' replaces as added",
    breaks: ["EXT-004", "EXT-007"],
    make: followed({
      backend: changing((event) =>
        event.type === "modified" && isExternal(event.resource.revision)
          ? { ...event, type: "added" }
          : event,
      ),
    }),
  },
  {
    id: "theirs-lost-in-a-crowd",
    title: "loses every tenth external change",
    breaks: ["EXT-005"],
    hangs: true,
    make: followed({ backend: everyTenth(() => []) }),
  },
  {
    id: "theirs-told-twice",
    title: "delivers every tenth external change twice",
    breaks: ["EXT-005"],
    make: followed({ backend: everyTenth((event) => [event, event]) }),
  },
  {
    id: "theirs-of-every-namespace",
    title: "delivers other clients' writes from every namespace",
    breaks: ["EXT-006"],
    make: followed({ backend: ignoresNamespaceOfOthers() }),
  },
  {
    id: "theirs-not-resumed",
    title: "omits other clients' changes from a resumed watch",
    breaks: ["EXT-007"],
    hangs: true,
    make: followed({ backend: resumesItsOwn() }),
  },
  {
    id: "theirs-overwritten-by-condition",
    title: "checks ifRevision against its cache instead of the system",
    breaks: ["EXT-008", "EXT-009"],
    mayFail: ["CONC-001"],
    says: /conditional replace .* another client replaces/,
    make: followed({ driver: trusts("put") }),
  },
  {
    id: "theirs-deleted-by-condition",
    title: "checks a delete's ifRevision against its cache instead of the system",
    breaks: ["EXT-008", "EXT-009"],
    mayFail: ["CONC-001"],
    says: /conditional delete/,
    make: followed({ driver: trusts("remove") }),
  },
  {
    id: "theirs-created-over",
    title: "lets a create-only apply overwrite another client's resource",
    breaks: ["EXT-008", "EXT-009"],
    mayFail: ["CONC-001"],
    says: /another client creates first/,
    make: followed({ driver: createsOver }),
  },
  {
    id: "theirs-not-met",
    title: "returns created when it replaces another client's resource",
    breaks: ["EXT-009"],
    make: overlooksOthers,
  },
  {
    id: "theirs-taken-for-unchanged",
    title:
      "returns unchanged for a body that it applied earlier, although another client has changed it",
    breaks: ["EXT-009"],
    mayFail: ["CORE-004"],
    says: /got "unchanged"/,
    make: followed({ backend: remembersBodies }),
  },
  {
    id: "theirs-told-late",
    title: "delivers other clients' changes after its own later ones",
    breaks: ["EXT-010"],
    // It reads one event ahead, and delivers that one after an abort.
    mayFail: ["WATCH-023"],
    make: followed({ backend: deliversOthersLate() }),
  },
  {
    id: "theirs-survive-restore",
    title: "keeps other clients' resources when it restores",
    breaks: ["EXT-011"],
    make: followed({ backend: keepsOthers }),
  },
  {
    id: "restore-keeps-writers-out",
    title: "goes on refusing another client's writes after a restore has ended",
    breaks: ["EXT-011"],
    says: /a restore is in progress/,
    make: (reached) => fencedRestore({ staysFenced: true, reached }),
  },
  {
    id: "theirs-shown-though-denied",
    title: "shows external writes although it does not declare them",
    breaks: ["EXT-012"],
    mayFail: ["CORE-021"],
    make: followed({ backend: deniesOthers, driver: showsOthers }),
  },
  {
    id: "revision-compared-in-client",
    title: "reads the revision from the system and then writes in a second request",
    breaks: ["CONC-013"],
    mayFail: ["CONC-001"],
    says: /through two different handles .*exactly one should succeed, but 2 did/,
    make: followed({ driver: comparesInClient }),
  },
  {
    id: "trimmed-history-skipped",
    title:
      "continues from the oldest remaining change after its history was trimmed, without reporting a gap",
    breaks: ["EXT-015"],
    says: /compacted-/,
    make: (reached) => followedMemory({ driverBug: ignoresCompaction, reached, hasOutages: true }),
  },
];

/** Calls `done` after each of the handle's own writes. */
function afterOwnWrites(inner: StoreBackend, done: () => void): Partial<StoreBackend> {
  const after = async <T>(write: Promise<T>): Promise<T> => write.finally(done);
  return {
    apply: (...args) => after(inner.apply(...args)),
    delete: (...args) => after(inner.delete(...args)),
    restore: (...args) => after(inner.restore(...args)),
  };
}

function listsAsBefore(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  const lists = new Map<string, Awaited<ReturnType<StoreBackend["list"]>>>();
  return {
    ...afterOwnWrites(inner, () => lists.clear()),
    list: async (kind, namespace, format, options) => {
      const key = JSON.stringify([kind, namespace, format]);
      const now = await inner.list(kind, namespace, format, options);
      const before = lists.get(key) ?? now;
      lists.set(key, before);
      if (before.cursor !== now.cursor) reached();
      const items = before.items.map((item) => ({ ...item, body: item.body.slice() }));
      return { ...before, items };
    },
  };
}

function countsItsOwn(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  let count = inner.resourceCount();
  return {
    apply: async (...args) => {
      const result = await inner.apply(...args);
      if (result.operation === "created") count++;
      return result;
    },
    delete: async (...args) => {
      await inner.delete(...args);
      count--;
    },
    restore: async (...args) => {
      await inner.restore(...args);
      count = inner.resourceCount();
    },
    resourceCount: () => {
      if (count !== inner.resourceCount()) reached();
      return count;
    },
  };
}

function keepsRevisions(
  system: FollowedSystem,
  _inner: FollowedDriver,
  reached: Reached,
): FollowedChanges {
  return {
    outside: {
      put: async (envelope) => {
        const { ref } = decodeEnvelope(envelope);
        const present = system.state.get(referenceKey(ref));
        if (present !== undefined) reached();
        system.put(ref, envelope, present?.revision ?? system.nextRevision("theirs"));
      },
    },
  };
}

function restartsRevisions(
  system: FollowedSystem,
  _inner: FollowedDriver,
  reached: Reached,
): FollowedChanges {
  return {
    outside: {
      put: async (envelope) => {
        const { ref } = decodeEnvelope(envelope);
        const isNew = !system.state.has(referenceKey(ref));
        if (isNew) reached();
        const first = `${referenceKey(ref)}-theirs-1` as Revision;
        system.put(ref, envelope, isNew ? first : system.nextRevision("theirs"));
      },
    },
  };
}

function remembersSnapshots(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  let remembered: Uint8Array | undefined;
  return {
    ...afterOwnWrites(inner, () => {
      remembered = undefined;
    }),
    snapshot: async (...args) => {
      const now = await inner.snapshot(...args);
      remembered ??= now;
      if (Buffer.compare(remembered, now) !== 0) reached();
      return remembered.slice();
    },
  };
}

/** Replaces every tenth event for an external write. */
function everyTenth(instead: (event: WatchEvent) => readonly WatchEvent[]): Bug {
  return distorting(async function* (events, reached) {
    let count = 0;
    for await (const event of events) {
      const isLive = "resource" in event && isExternal(event.resource.revision);
      if (!isLive || ++count % 10 !== 0) yield event;
      else {
        reached();
        yield* instead(event);
      }
    }
  });
}

function ignoresNamespaceOfOthers(): Bug {
  return opening(async (inner, [kind, namespace, format, options], reached) => {
    const requested = await inner.watch(kind, namespace, format, options);
    if (namespace === undefined) return requested;
    await requested.close();
    const watch = await inner.watch(kind, undefined, format, options);
    const kept = async function* (): AsyncGenerator<WatchEvent> {
      for await (const event of watch) {
        const isElsewhere = "resource" in event && event.resource.ref.namespace !== namespace;
        const isKept = !isElsewhere || isExternal(event.resource.revision);
        if (isElsewhere && isKept) reached();
        if (isKept) yield event;
      }
    };
    return watchWith(watch, kept());
  });
}

function resumesItsOwn(): Bug {
  return distorting(async function* (events, reached, { isResumed }) {
    let isMissed = isResumed;
    for await (const event of events) {
      if (!("resource" in event)) isMissed = false;
      if (isMissed && "resource" in event && isExternal(event.resource.revision)) reached();
      else yield event;
    }
  });
}

/** Does not pass the expected revision to the system. */
function trusts(verb: "put" | "remove"): FollowedBug {
  return (_, inner, reached) => {
    const unchecked: Pick<Driver, "put" | "remove"> = {
      put: (entry, _expected, signal) => {
        reached();
        return inner.put(entry, undefined, signal);
      },
      remove: (ref, _expected, signal) => {
        reached();
        return inner.remove(ref, undefined, signal);
      },
    };
    return { driver: { [verb]: unchecked[verb] } };
  };
}

function createsOver(
  _system: FollowedSystem,
  inner: FollowedDriver,
  reached: Reached,
): FollowedChanges {
  return {
    driver: {
      put: async (entry, expected, signal) => {
        if (expected === "absent") reached();
        return inner.put(entry, expected === "absent" ? undefined : expected, signal);
      },
    },
  };
}

function overlooksOthers(reached: Reached): Subject {
  const overTheirs = new Set<Revision | undefined>();
  const notices: FollowedBug = (system, inner) => ({
    driver: {
      put: async (entry, ...rest) => {
        const present = system.state.get(referenceKey(entry.ref));
        const written = (await inner.put(entry, ...rest)) ?? {};
        if (present !== undefined && isExternal(present.revision)) overTheirs.add(written.revision);
        return written;
      },
    },
  });
  const overlooks: Bug = (inner) => ({
    apply: async (...args) => {
      const result = await inner.apply(...args);
      if (result.operation !== "replaced" || !overTheirs.has(result.revision)) return result;
      reached();
      return { ...result, operation: "created" };
    },
  });
  return followed({ backend: overlooks, driver: notices })(reached);
}

function remembersBodies(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  const applied = new Map<string, ApplyResult>();
  const forget = (ref: ResourceRef): void => {
    for (const [key, result] of applied)
      if (referenceKey(result.ref) === referenceKey(ref)) applied.delete(key);
  };
  return {
    apply: async (format, body, options) => {
      const key = `${format} ${body instanceof Uint8Array ? Buffer.from(body).toString("base64") : ""}`;
      if (options !== undefined) applied.clear();
      const before = applied.get(key);
      if (before !== undefined) {
        reached();
        return { ...before, operation: "unchanged" };
      }
      const result = await inner.apply(format, body, options);
      forget(result.ref);
      applied.set(key, result);
      return result;
    },
    delete: async (ref, options) => {
      forget(ref);
      await inner.delete(ref, options);
    },
    restore: async (...args) => {
      applied.clear();
      await inner.restore(...args);
    },
  };
}

/** Delays an external event by a few turns, so that the handle's own event can overtake it. */
function deliversOthersLate(): Bug {
  const isChange = (event: WatchEvent, by: "own" | "theirs"): boolean =>
    "resource" in event && isExternal(event.resource.revision) === (by === "theirs");
  return distorting(async function* (events, reached) {
    const iterator = events[Symbol.asyncIterator]();
    let next = iterator.next();
    let isLive = false;
    for (;;) {
      const { done, value } = await next;
      if (done === true) return;
      next = iterator.next();
      if (isLive && isChange(value, "theirs")) {
        const early = await Promise.race([next, turns(8)]);
        if (early !== undefined && early.done !== true && isChange(early.value, "own")) {
          reached();
          yield early.value;
          next = iterator.next();
        }
      }
      isLive ||= value.type === "bookmark";
      yield value;
    }
  });
}

async function turns(count: number): Promise<undefined> {
  for (let turn = 0; turn < count; turn++) await nextTurn();
  return undefined;
}

function keepsOthers(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  const theirs = new Map<string, Uint8Array>();
  return {
    get: async (ref, format, options) => {
      const resource = await inner.get(ref, format, options);
      if (isExternal(resource.revision))
        theirs.set(referenceKey(ref), (await inner.get(ref, "native", options)).body);
      return resource;
    },
    restore: async (...args) => {
      await inner.restore(...args);
      for (const body of theirs.values()) {
        reached();
        await inner.apply("native", body);
      }
    },
  };
}

/** Checks the expected revision correctly, but not atomically with the write. */
function comparesInClient(
  system: FollowedSystem,
  inner: FollowedDriver,
  reached: Reached,
): FollowedChanges {
  const compare = async (ref: ResourceRef, expected: Expected): Promise<void> => {
    await nextTurn();
    const present = system.state.get(referenceKey(ref))?.revision ?? "absent";
    if (expected !== undefined && expected !== present)
      throw new BackendError("conflict", "revision mismatch");
    reached();
  };
  return {
    driver: {
      put: async (entry, expected, ...rest) => {
        await compare(entry.ref, expected);
        return inner.put(entry, undefined, ...rest);
      },
      remove: async (ref, expected, ...rest) => {
        await compare(ref, expected);
        return inner.remove(ref, undefined, ...rest);
      },
    },
  };
}

function ignoresCompaction(
  system: FollowedSystem,
  inner: FollowedDriver,
  reached: Reached,
): FollowedChanges {
  return {
    driver: {
      changes: async (...args) =>
        (async function* () {
          for await (const event of await inner.changes(...args)) {
            // Drop only the gaps that report a trimmed history. A restore also emits a gap, but
            // stores it in the log.
            if (event.type === "gap" && !system.log.includes(event)) reached();
            else yield event;
          }
        })(),
    },
  };
}

function deniesOthers(inner: StoreBackend): Partial<StoreBackend> {
  return { capabilities: { ...inner.capabilities, sharing: "private", externalWrites: false } };
}

function showsOthers(
  system: FollowedSystem,
  _inner: FollowedDriver,
  reached: Reached,
): FollowedChanges {
  return {
    outside: {
      put: async (envelope) => {
        reached();
        system.put(decodeEnvelope(envelope).ref, envelope, system.nextRevision("theirs"));
      },
    },
  };
}
