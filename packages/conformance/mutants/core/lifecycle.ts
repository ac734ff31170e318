/** Mutants that open, close, count or fail incorrectly. */

import { setImmediate as nextTurn } from "node:timers/promises";
import type { Subject } from "@engenho/conformance";
import {
  BackendError,
  createInMemoryBackend,
  type Cursor,
  type Diagnostics,
  type Resource,
  type Revision,
  type StoreBackend,
} from "@engenho/sdk";
import { type Bug, inMemory, withBug } from "../subjects/bug.ts";
import { durable, durableMemory } from "../subjects/durable-memory.ts";
import type { Mutant, Reached } from "../mutant.ts";
import { sharedMemory } from "../subjects/shared-memory.ts";
import { distorting, opening as openingWatch } from "../subjects/watch-bug.ts";

export const lifecycleMutants: readonly Mutant[] = [
  {
    id: "stores-share-a-cache",
    title: "falls back to a cache that all of its stores share",
    breaks: ["CORE-001", "WATCH-028"],
    make: sharingCache,
  },
  {
    id: "empty-lists-a-default",
    title: "lists a made-up resource while it is empty",
    breaks: ["CORE-002", "CORE-001", "CORE-039", "CORE-110", "SNAP-019"],
    mayFail: ["CORE-016", "CONC-010"],
    make: inMemory((inner, reached) => ({
      list: async (kind, namespace, format, options) => {
        const { items, cursor } = await inner.list(kind, namespace, format, options);
        if (inner.resourceCount() > 0 || namespace !== undefined) return { items, cursor };
        reached();
        const ref = { kind, name: "default" };
        const body = new Uint8Array();
        return { items: [{ ref, format, body, revision: String(cursor) as Revision }], cursor };
      },
    })),
  },
  {
    id: "close-once-only",
    title: "rejects a second close",
    breaks: ["CORE-003"],
    make: inMemory((inner, reached) => {
      let closes = 0;
      return {
        close: async () => {
          // Reject only concurrent calls. A later call finds the backend closed and resolves.
          const isFirst = closes++ === 0;
          const isOpen = inner.diagnostics().state !== "closed";
          await inner.close();
          if (isFirst || !isOpen) return;
          reached();
          throw new BackendError("closed", "the backend is being closed", { verb: "close" });
        },
      };
    }),
  },
  {
    id: "closed-lists-nothing",
    title: "returns an empty list after close instead of rejecting",
    breaks: ["CORE-004", "CORE-112"],
    make: inMemory((inner, reached) => ({
      list: async (...args) => {
        if (inner.diagnostics().state !== "closed") return inner.list(...args);
        reached();
        return { items: [], cursor: "" as Cursor };
      },
    })),
  },
  {
    id: "closed-without-diagnostics",
    title: "still reports the state open after close",
    breaks: ["CORE-005", "CORE-112"],
    make: inMemory((inner, reached) => {
      const before = inner.diagnostics();
      return {
        diagnostics: () => {
          const now = inner.diagnostics();
          if (now.state !== "closed") return now;
          reached();
          return { ...now, state: before.state };
        },
      };
    }),
  },
  {
    id: "close-drops-writes",
    title: "acknowledges queued writes on close but drops them",
    breaks: ["CORE-006"],
    make: durable({ backend: dropsAtClose }),
  },
  {
    id: "dispose-does-nothing",
    title: "does not close on Symbol.asyncDispose",
    breaks: ["CORE-007"],
    make: inMemory((_, reached) => ({ [Symbol.asyncDispose]: async () => reached() })),
  },
  {
    id: "diagnostics-without-name",
    title: "has an empty name in its diagnostics",
    breaks: ["CORE-008"],
    make: inMemory((inner, reached) => ({
      diagnostics() {
        reached();
        return { ...inner.diagnostics(), backend: "" };
      },
    })),
  },
  {
    id: "diagnostics-count-nothing",
    title: "counts no resources in its diagnostics",
    breaks: ["CORE-008", "CORE-111"],
    make: inMemory((inner, reached) => ({
      diagnostics: () => {
        const diagnostics = inner.diagnostics();
        if (diagnostics.counts.resources > 0) reached();
        return { ...diagnostics, counts: { ...diagnostics.counts, resources: 0 } };
      },
    })),
  },
  {
    id: "closing-takes-verbs",
    title: "accepts calls until close has finished",
    breaks: ["CORE-009"],
    says: /state is "open"|while close is in progress: expected/,
    make: durable({
      backend: (inner, reached) => ({
        close: async () => {
          reached();
          await nextTurn();
          await inner.close();
        },
      }),
    }),
  },
  {
    id: "closing-serves-reads",
    title: "serves reads while it closes",
    breaks: ["CORE-009"],
    says: /get while close is in progress: expected a rejection with "closed"/,
    make: durable({ backend: readsWhile("closing") }),
  },
  {
    id: "first-delete-not-ready",
    title: "rejects a delete that is its first call",
    breaks: ["CORE-110", "DUR-008"],
    says: /delete .*: expected "not_found", got "unavailable"/,
    make: durable({ backend: warmsUp }),
  },
  {
    id: "closed-count-is-lost",
    title: "returns NaN from resourceCount after close",
    breaks: ["CORE-111"],
    make: durable({
      backend: (inner, reached) => ({
        resourceCount: () => {
          if (inner.diagnostics().state !== "closed") return inner.resourceCount();
          reached();
          return Number.NaN;
        },
      }),
    }),
  },
  {
    id: "closed-counts-watches",
    title: "counts watches that close has ended",
    breaks: ["CORE-111"],
    says: /subscriberCount after close: expected 0, got 1/,
    make: durable({ backend: countsEndedWatches }),
  },
  {
    id: "reopen-revives-handles",
    title: "lets a closed handle write to the reopened store",
    breaks: ["CORE-112"],
    says: /apply on the old, closed handle .*: expected a rejection with "closed"/,
    make: revivesHandles,
  },
  {
    id: "others-end-watches",
    title: "ends its watches when opening a second handle fails",
    breaks: ["CORE-113"],
    says: /subscriberCount/,
    make: losesWatchesToOthers,
  },
  {
    id: "others-close-everything",
    title: "closes all handles of a store when one is closed",
    breaks: ["CORE-113"],
    make: closesEverything,
  },
  {
    id: "failed-serves-reads",
    title: "serves reads from a store that has failed",
    breaks: ["CORE-114"],
    says: /get on a failed store: expected a rejection with "unavailable"/,
    make: durable({ backend: readsWhile("failed") }),
  },
  {
    id: "failed-recommends-retry",
    title: "marks the errors of a failed store as retryable",
    breaks: ["CORE-114"],
    says: /list on a failed store: retryable of the error: expected false/,
    make: durable({ backend: recommendsRetries }),
  },
  {
    id: "failed-calls-itself-open",
    title: "reports the state open after it has failed",
    breaks: ["CORE-115"],
    says: /state of a failed store: expected "failed", got "open"/,
    make: durable({
      backend: (inner, reached) => ({
        diagnostics: () => {
          const diagnostics = inner.diagnostics();
          if (diagnostics.state !== "failed") return diagnostics;
          reached();
          return { ...diagnostics, state: "open" };
        },
      }),
    }),
  },
  {
    id: "failed-says-nothing",
    title: "has no lastError after it has failed",
    breaks: ["CORE-115"],
    says: /a failed store has no lastError/,
    make: durable({
      backend: (inner, reached) => ({
        diagnostics: () => {
          const diagnostics = inner.diagnostics();
          if (diagnostics.lastError !== null) reached();
          return { ...diagnostics, lastError: null };
        },
      }),
    }),
  },
  {
    id: "failed-comes-back-empty",
    title: "is empty when it is reopened after a failure",
    breaks: ["CORE-116"],
    make: forgetsAfterFailure,
  },
  {
    id: "failed-ends-watches-quietly",
    title: "ends watches without an error when it fails",
    breaks: ["WATCH-036"],
    says: /the watch ended instead of delivering an event/,
    make: durable({
      backend: distorting(async function* (events, reached) {
        try {
          yield* events;
        } catch (error) {
          if (!BackendError.is(error, "unavailable")) throw error;
          reached();
        }
      }),
    }),
  },
];

/**
 * Only the stores of one requirement share a cache, so that concurrent requirements do not disturb
 * each other.
 */
function sharingCache(reached: Reached): Subject {
  const caches = new Map<number, Map<string, Resource>>();
  return {
    name: "in-memory",
    open: async ({ seed }) => {
      const cache = caches.get(seed) ?? new Map<string, Resource>();
      caches.set(seed, cache);
      return withBug(await createInMemoryBackend(), cachingIn(cache), reached);
    },
  };
}

function cachingIn(cache: Map<string, Resource>): Bug {
  const keyOf = ({ kind, name, namespace }: Resource["ref"], format: string): string =>
    JSON.stringify([kind, namespace, name, format]);
  return (inner, reached) => ({
    apply: async (format, body, options) => {
      const kept = body instanceof Uint8Array ? new Uint8Array(body) : body;
      const result = await inner.apply(format, body, options);
      cache.set(keyOf(result.ref, format), { ...result, format, body: kept });
      return result;
    },
    delete: async (ref, options) => {
      await inner.delete(ref, options);
      for (const format of inner.capabilities.formats) cache.delete(keyOf(ref, format));
    },
    restore: async (bytes, options) => {
      await inner.restore(bytes, options);
      cache.clear();
    },
    get: async (ref, format, options) => {
      try {
        return await inner.get(ref, format, options);
      } catch (error) {
        const cached = BackendError.is(error, "not_found") && cache.get(keyOf(ref, format));
        if (!cached) throw error;
        reached();
        return cached;
      }
    },
  });
}

/**
 * Forwards each apply one turn later. If the backend has closed by then, it reports success without
 * writing.
 */
function dropsAtClose(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  const isOpen = (): boolean => inner.diagnostics().state === "open";
  return {
    apply: async (format, body, options) => {
      if (!isOpen() || !(body instanceof Uint8Array)) return inner.apply(format, body, options);
      const kept = new Uint8Array(body);
      await nextTurn();
      if (isOpen()) return inner.apply(format, kept, options);
      reached();
      const ref = { kind: "ConfigMap", name: "lost" };
      return { ref, operation: "created", revision: "lost" as Revision };
    },
  };
}

/** Serves `get` from a cache in a state in which it should reject. */
function readsWhile(state: Diagnostics["state"]): Bug {
  return (inner, reached) => {
    const known = new Map<string, Resource>();
    return {
      get: async (ref, format, options) => {
        const read = known.get(ref.name);
        const isServed = read !== undefined && inner.diagnostics().state === state;
        if (isServed) reached();
        return isServed ? read : inner.get(ref, format, options);
      },
      apply: async (format, body, options) => {
        const { ref, revision, operation } = await inner.apply(format, body, options);
        known.set(ref.name, { ref, revision, format, body });
        return { ref, revision, operation };
      },
    };
  };
}

function warmsUp(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  let isWarm = false;
  const warming = <A extends unknown[], R>(verb: (...args: A) => R): ((...args: A) => R) => {
    return (...args) => {
      isWarm = true;
      return verb(...args);
    };
  };
  return {
    apply: warming(inner.apply.bind(inner)),
    get: warming(inner.get.bind(inner)),
    restore: warming(inner.restore.bind(inner)),
    close: warming(inner.close.bind(inner)),
    delete: async (ref, options) => {
      if (isWarm || options?.signal !== undefined) return inner.delete(ref, options);
      reached();
      throw new BackendError("unavailable", "delete: not ready yet", { verb: "delete" });
    },
  };
}

function countsEndedWatches(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  let left = 0;
  const subscriberCount = (): number => left + inner.subscriberCount();
  return {
    subscriberCount,
    diagnostics: () => {
      const diagnostics = inner.diagnostics();
      const counts = { ...diagnostics.counts, subscribers: subscriberCount() };
      return { ...diagnostics, counts };
    },
    close: () => {
      left += inner.subscriberCount();
      if (left > 0) reached();
      return inner.close();
    },
  };
}

/** On each apply, the handle looks up its directory's most recently opened backend. */
function revivesHandles(reached: Reached): Subject {
  const inner = durableMemory();
  const latest = new Map<string, StoreBackend>();
  const opening =
    (open: Subject["open"]): Subject["open"] =>
    async (context) => {
      const own = await open(context);
      latest.set(context.directory, own);
      const bug: Bug = () => ({
        apply: (...args) => {
          const found = latest.get(context.directory) ?? own;
          if (found !== own) reached();
          return found.apply(...args);
        },
      });
      return withBug(own, bug, reached);
    };
  return { ...inner, open: opening(inner.open), reopen: opening(inner.reopen ?? inner.open) };
}

/** Closing one handle closes all handles of the store. */
function closesEverything(reached: Reached): Subject {
  const handles = new Map<string, StoreBackend[]>();
  const { open } = sharedMemory();
  const opening: Subject["open"] = async (context) => {
    const own = await open(context);
    const all = handles.get(context.directory) ?? [];
    handles.set(context.directory, [...all, own]);
    const close = async (): Promise<void> => {
      const others = handles.get(context.directory) ?? [];
      if (others.filter((other) => other.diagnostics().state === "open").length > 1) reached();
      await Promise.all(others.map((other) => other.close()));
    };
    return withBug(own, () => ({ close, [Symbol.asyncDispose]: close }), reached);
  };
  return { name: "shared-memory", open: opening, reopen: opening };
}

/** A failed attempt to take the lock ends the watches of the handle that holds it. */
function losesWatchesToOthers(reached: Reached): Subject {
  const endWatches = new Map<string, () => Promise<void>>();
  const inner = durableMemory();
  const opening =
    (open: Subject["open"]): Subject["open"] =>
    async (context) => {
      const endOthers = endWatches.get(context.directory);
      const backend = await open(context).catch(async (error: unknown) => {
        await endOthers?.();
        throw error;
      });
      const watches = new Set<() => Promise<void>>();
      endWatches.set(context.directory, async () => {
        if (watches.size > 0) reached();
        for (const end of watches) await end();
      });
      const bug = openingWatch(async (_, args) => {
        const opened = await backend.watch(...args);
        watches.add(() => opened.close());
        return opened;
      });
      return withBug(backend, bug, reached);
    };
  return { ...inner, open: opening(inner.open), reopen: opening(inner.reopen ?? inner.open) };
}

function recommendsRetries(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  return {
    list: async (...args) => {
      try {
        return await inner.list(...args);
      } catch (error) {
        if (!BackendError.is(error, "unavailable")) throw error;
        reached();
        const { backend, verb, outcome, reason } = error;
        throw new BackendError("unavailable", reason, { backend, verb, outcome, retryable: true });
      }
    },
  };
}

/** Discards everything when it is reopened after a failure. */
function forgetsAfterFailure(reached: Reached): Subject {
  const inner = durableMemory();
  const failed = new Set<string>();
  return {
    ...inner,
    fail: async (context) => {
      failed.add(context.directory);
      await inner.fail?.(context);
    },
    reopen: async (context) => {
      const backend = await (inner.reopen ?? inner.open)(context);
      if (failed.has(context.directory)) {
        reached();
        await backend.restore(Uint8Array.of(0x80));
      }
      return backend;
    },
  };
}
