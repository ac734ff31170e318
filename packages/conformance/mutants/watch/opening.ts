/** Mutants whose watches have the wrong scope, starting point or buffer. */

import { setImmediate as nextTurn } from "node:timers/promises";
import type { Cursor, Resource, ResourceList, StoreBackend, Watch, WatchEvent } from "@engenho/sdk";
import { type Bug, inMemory } from "../subjects/bug.ts";
import type { Mutant, Reached } from "../mutant.ts";
import {
  changingInitialState,
  distorting,
  type Events,
  opening,
  watchWith,
} from "../subjects/watch-bug.ts";

export const watchOpeningMutants: readonly Mutant[] = [
  {
    id: "watch-ignores-format",
    title: "delivers YAML whatever format a watch requests",
    breaks: ["WATCH-007", "WATCH-014"],
    says: /format: expected "json"/,
    make: inMemory(
      opening((inner, [kind, namespace, format, options], reached) => {
        if (format === "yaml" || format === "x-unknown")
          return inner.watch(kind, namespace, format, options);
        reached();
        return inner.watch(kind, namespace, "yaml", options);
      }),
    ),
  },
  {
    id: "watch-every-namespace",
    title: "delivers every namespace to a watch of one",
    breaks: ["WATCH-009", "CORE-035", "WATCH-002", "WATCH-014", "WATCH-017"],
    says: /is outside the watched kind or namespace/,
    make: inMemory(
      opening((inner, [kind, namespace, format, options], reached) => {
        if (namespace === undefined || /^$|\0|\.\./.test(namespace) || namespace.length > 253)
          return inner.watch(kind, namespace, format, options);
        reached();
        return inner.watch(kind, undefined, format, options);
      }),
    ),
  },
  {
    id: "watch-kind-by-prefix",
    title: "matches a watch's kind by prefix",
    breaks: ["WATCH-009"],
    says: /is outside the watched kind or namespace/,
    make: inMemory(opening(matchesKindsByPrefix)),
  },
  {
    id: "watch-registers-late",
    title: "subscribes after reading the initial state, which leaves a gap",
    breaks: ["WATCH-011", "WATCH-019", "WATCH-029", "WATCH-035"],
    says: /^watch /,
    make: inMemory(
      opening(async (inner, [kind, namespace, format, options], reached) => {
        const list = await inner.list(kind, namespace, format).catch(() => undefined);
        if (list === undefined || options?.since !== undefined)
          return inner.watch(kind, namespace, format, options);
        reached();
        for (let i = 0; i < 20; i++) await Promise.resolve();
        return replaying(await inner.watch(kind, namespace, format, options), list);
      }),
    ),
  },
  {
    id: "watch-replays-late",
    title: "reads the initial state after subscribing, which causes duplicates",
    breaks: ["WATCH-011", "WATCH-019", "WATCH-029", "WATCH-035"],
    says: /^watch /,
    make: inMemory(
      opening(async (inner, [kind, namespace, format, options], reached) => {
        const watch = await inner.watch(kind, namespace, format, options);
        if (options?.since !== undefined) return watch;
        reached();
        for (let i = 0; i < 20; i++) await Promise.resolve();
        return replaying(watch, await inner.list(kind, namespace, format));
      }),
    ),
  },
  {
    id: "watch-resume-loses-first",
    title: "loses the first missed change when a watch is resumed",
    breaks: ["WATCH-014", "CONC-010", "WATCH-015", "WATCH-016", "WATCH-017", "WATCH-032"],
    says: /from the cursor of a list/,
    make: inMemory(distorting(losesFirstMissed)),
  },
  {
    id: "watch-resume-repeats",
    title: "delivers the cursor's own event again when a watch is resumed",
    breaks: ["WATCH-015"],
    says: /from the cursor of an event/,
    make: inMemory(repeatsCursorsEvent),
  },
  {
    id: "watch-forgets-options",
    title: "ignores the options of watch, including the cursor",
    breaks: [
      "WATCH-014",
      "CORE-055",
      "CORE-090",
      "CONC-010",
      "WATCH-015",
      "WATCH-016",
      "WATCH-017",
      "WATCH-019",
      "WATCH-023",
      "WATCH-026",
      "WATCH-032",
    ],
    make: inMemory(
      opening((inner, [kind, namespace, format, options], reached) => {
        if (options !== undefined) reached();
        return inner.watch(kind, namespace, format);
      }),
    ),
  },
  {
    id: "watch-stale-bookmarks",
    title: "gives bookmarks the cursor of the store's beginning",
    breaks: ["WATCH-016", "WATCH-032"],
    make: inMemory((inner, reached) => {
      const beginning = inner.list("ConfigMap", undefined, "yaml").then(({ cursor }) => cursor);
      return withCursorOfBookmarks(() => beginning)(inner, reached);
    }),
  },
  {
    id: "watch-bookmark-ahead",
    title: "sets a bookmark's cursor when it is read, ahead of queued events",
    breaks: ["WATCH-032"],
    says: /from the cursor of a bookmark/,
    make: inMemory((inner, reached) => {
      const now = async (): Promise<Cursor> =>
        (await inner.list("ConfigMap", undefined, "yaml")).cursor;
      return withCursorOfBookmarks(now)(inner, reached);
    }),
  },
  {
    id: "watch-unknown-cursor-is-now",
    title: "resumes an unknown cursor at the present, without a reset",
    breaks: ["WATCH-017", "WATCH-035"],
    says: /expected "reset", got "bookmark"/,
    make: inMemory(
      opening(async (inner, [kind, namespace, format, options], reached) => {
        const watch = await inner.watch(kind, namespace, format, options);
        if (options?.since === undefined) return watch;
        return watchWith(watch, withoutFirstReset(watch, reached));
      }),
    ),
  },
  {
    id: "watch-resumes-replay",
    title: "gives initial-state events the cursor of the bookmark that follows them",
    breaks: ["WATCH-035"],
    says: /in the initial state/,
    make: inMemory(
      changingInitialState((events, _, bookmark) =>
        events.map((event) =>
          "cursor" in event && "cursor" in bookmark ? { ...event, cursor: bookmark.cursor } : event,
        ),
      ),
    ),
  },
  {
    id: "watch-resumes-though-denied",
    title: "resumes watches although it declares that it cannot",
    breaks: ["WATCH-018"],
    says: /resumed from the cursor/,
    make: inMemory((inner, reached) => ({
      capabilities: { ...inner.capabilities, resume: false },
      watch: (kind, namespace, format, options) => {
        if (options?.since !== undefined) reached();
        return inner.watch(kind, namespace, format, options);
      },
    })),
  },
  {
    id: "watch-ignores-buffer-limit",
    title: "buffers 1,024 events regardless of bufferLimit",
    breaks: ["WATCH-019"],
    says: /expected a reset, but none arrived/,
    make: inMemory(withBufferLimit((limit) => Math.max(limit, 1_024))),
  },
  {
    id: "watch-buffer-off-by-one",
    title: "resets a watch one event before bufferLimit is exceeded",
    breaks: ["WATCH-020"],
    says: /was reset/,
    make: inMemory(withBufferLimit((limit) => Math.max(1, limit - 1))),
  },
  {
    id: "watch-abandons-busy-replay",
    title: "starts the initial state again once more than bufferLimit changes wait behind it",
    breaks: ["WATCH-041"],
    says: /of the initial state: expected "added".*"reset"/,
    make: inMemory(abandonsBusyReplay),
  },
  {
    id: "watch-slow-reader-blocks-apply",
    title: "makes writers wait until every watch has read their changes",
    breaks: ["WATCH-019"],
    mayFail: ["CONC-009", "CONC-010", "WATCH-009", "WATCH-012", "WATCH-014", "WATCH-020"],
    hangs: true,
    make: inMemory(waitsForReaders),
  },
  {
    id: "watch-lags-behind-reads",
    title: "serves reads that lag behind the events",
    breaks: [
      "WATCH-028",

      "CORE-051",
      "CORE-054",
      "CORE-066",
      "CORE-067",
      "CORE-069",
      "CONC-005",
      "WATCH-027",
      "SNAP-007",
      "SNAP-011",
    ],
    mayFail: ["CONC-001"],
    make: inMemory((inner, reached) => {
      const before = new Map<string, Resource>();
      return {
        get: async (ref, format, options) => {
          const now = await inner.get(ref, format, options);
          const key = `${ref.kind} ${ref.namespace} ${ref.name} ${format}`;
          const shown = before.get(key) ?? now;
          if (shown.revision !== now.revision) reached();
          before.set(key, now);
          return shown;
        },
      };
    }),
  },
];

/** A watch that starts with this list instead of its own initial state. */
function replaying(watch: Watch, { items, cursor }: ResourceList): Watch {
  let isClosed = false;
  async function* events(): Events {
    try {
      for (const resource of items) if (!isClosed) yield { type: "added", resource, cursor };
      if (!isClosed) yield { type: "bookmark", cursor };
      yield* afterBookmark(watch);
    } finally {
      await watch.close();
    }
  }
  const close = (): Promise<void> => {
    isClosed = true;
    return watch.close();
  };
  return { ...watchWith(watch, events()), close, [Symbol.asyncDispose]: close };
}

/** What follows the first bookmark. */
async function* afterBookmark(events: Events): Events {
  let isLive = false;
  for await (const event of events) {
    if (isLive) yield event;
    else isLive = event.type === "bookmark";
  }
}

/** If a watch starts with a reset, drops it and the state after it. */
async function* withoutFirstReset(events: Events, reached: () => void): Events {
  let isHiding: boolean | undefined;
  for await (const event of events) {
    isHiding ??= event.type === "reset";
    if (event.type === "bookmark") isHiding = false;
    if (isHiding) reached();
    else yield event;
  }
}

async function* losesFirstMissed(
  events: Events,
  reached: () => void,
  { isResumed }: { readonly isResumed: boolean },
): Events {
  let isLost = !isResumed;
  for await (const event of events) {
    if (isLost || event.type === "bookmark") yield event;
    else {
      reached();
      isLost = true;
    }
  }
}

/** Also delivers the resources of a kind with a longer name. */
async function matchesKindsByPrefix(
  inner: StoreBackend,
  [kind, namespace, format, options]: Parameters<StoreBackend["watch"]>,
  reached: Reached,
): Promise<Watch> {
  const watch = await inner.watch(kind, namespace, format, options);
  const { items } = await inner.list(`${kind}s`, namespace, format);
  if (items.length > 0) reached();
  return watchWith(
    watch,
    (async function* () {
      for (const resource of items) yield { type: "added", resource, cursor: "" as Cursor };
      yield* watch;
    })(),
  );
}

function repeatsCursorsEvent(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  const delivered = new Map<Cursor, WatchEvent>();
  return {
    watch: async (kind, namespace, format, options) => {
      const watch = await inner.watch(kind, namespace, format, options);
      const again = options?.since === undefined ? undefined : delivered.get(options.since);
      if (again !== undefined) reached();
      return watchWith(
        watch,
        (async function* () {
          if (again !== undefined) yield again;
          for await (const event of watch) {
            if ("resource" in event) delivered.set(event.cursor, event);
            yield event;
          }
        })(),
      );
    },
  };
}

function withCursorOfBookmarks(cursor: () => Promise<Cursor>): Bug {
  return distorting(async function* (events, reached) {
    for await (const event of events) {
      if (event.type !== "bookmark") yield event;
      else {
        const changed = { ...event, cursor: await cursor() };
        if (changed.cursor !== event.cursor) reached();
        yield changed;
      }
    }
  });
}

function withBufferLimit(change: (limit: number) => number): Bug {
  return opening((inner, [kind, namespace, format, options = {}], reached) => {
    const limit = options.bufferLimit ?? 1_024;
    if (!Number.isInteger(limit) || limit <= 0 || change(limit) === limit)
      return inner.watch(kind, namespace, format, options);
    reached();
    return inner.watch(kind, namespace, format, { ...options, bufferLimit: change(limit) });
  });
}

/** Gives a reader no credit for the events of the initial state that it has read. */
function abandonsBusyReplay(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  let writes = 0;
  const restarting = distorting(async function* (events, _, { isResumed, bufferLimit }) {
    let replayed: WatchEvent[] | undefined = isResumed ? undefined : [];
    let writesBefore = writes;
    for await (const event of events) {
      if (event.type !== "added") replayed = undefined;
      if (replayed !== undefined && writes - writesBefore > bufferLimit) {
        reached();
        writesBefore = writes;
        yield { type: "reset", reason: "too many changes are waiting" };
        yield* replayed;
      }
      replayed?.push(event);
      yield event;
    }
  });
  return {
    ...restarting(inner, reached),
    apply: (format, body, options) => {
      writes++;
      return inner.apply(format, body, options);
    },
  };
}

/** Counts each watch's unread events, and delays an apply's result while too many are waiting. */
function waitsForReaders(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  const waiting = new Map<object, number>();
  let isClosed = false;
  return {
    watch: async (...args) => {
      const watch = await inner.watch(...args);
      const token = {};
      waiting.set(token, 0);
      const ended = (): void => void waiting.delete(token);
      const distorted = watchWith(
        watch,
        (async function* () {
          for await (const event of watch) {
            yield event;
            if (event.type !== "bookmark" && waiting.has(token)) waiting.set(token, 0);
          }
          ended();
        })(),
      );
      args[3]?.signal?.addEventListener("abort", ended);
      return { ...distorted, close: () => (ended(), watch.close()) };
    },
    apply: async (...args) => {
      const result = inner.apply(...args);
      await result.catch(() => {});
      for (const [token, count] of waiting) waiting.set(token, count + 1);
      // Allow a few events, so that fast readers do not delay writers.
      for (let turn = 0; [...waiting.values()].some((count) => count > 5) && !isClosed; turn++) {
        if (turn > 20) reached();
        await nextTurn();
      }
      return result;
    },
    close: () => {
      isClosed = true;
      return inner.close();
    },
  };
}
