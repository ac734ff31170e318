/** Mutants whose bugs need a large store, many changes, a long time or overlapping calls. */

import { setImmediate as nextTurn } from "node:timers/promises";
import {
  type ApplyResult,
  decodeSnapshot,
  encodeSnapshot,
  referenceKey,
  type Revision,
} from "@engenho/sdk";
import { inMemory } from "../subjects/bug.ts";
import { durable, putAll } from "../subjects/durable-memory.ts";
import { followed } from "../subjects/followed-memory.ts";
import type { Mutant } from "../mutant.ts";
import { distorting, watchWith } from "../subjects/watch-bug.ts";

export const longScenarioMutants: readonly Mutant[] = [
  {
    id: "revisions-from-highest-stored",
    title: "continues its revision counter from the highest stored revision",
    breaks: ["CORE-104", "DUR-006"],
    says: /which it already had before/,
    make: durable({
      driver: (disk, reached) => {
        let last = Math.max(0, ...[...disk.values()].map(({ revision }) => Number(revision)));
        reached();
        return { mintRevision: () => String(++last) as Revision };
      },
    }),
  },
  {
    id: "equal-applies-merged",
    title:
      "merges an apply with an identical in-flight one, even if other writes came between them",
    breaks: ["CONC-011"],
    says: /call \d of "apply A/,
    make: inMemory((inner, reached) => {
      const inFlight = new Map<string, Promise<ApplyResult>>();
      return {
        apply: async (format, body, options) => {
          if (options !== undefined || !(body instanceof Uint8Array))
            return inner.apply(format, body, options);
          const key = `${format} ${Buffer.from(body).toString("latin1")}`;
          const earlier = inFlight.get(key);
          if (earlier !== undefined) reached();
          if (earlier !== undefined) return { ...(await earlier), operation: "unchanged" };
          const call = inner.apply(format, body).finally(() => inFlight.delete(key));
          inFlight.set(key, call);
          return call;
        },
      };
    }),
  },
  {
    id: "resume-reads-one-page",
    title: "resumes a watch with the first 1,000 changes only",
    breaks: ["WATCH-034"],
    says: /changes ago/,
    make: inMemory((inner, reached) => ({
      watch: async (...args) => {
        const watch = await inner.watch(...args);
        async function* firstPage() {
          let count = 0;
          for await (const event of watch) {
            if (!("resource" in event)) count = -Infinity;
            if (++count > 1_000) reached();
            else yield event;
          }
        }
        return args[3]?.since === undefined ? watch : watchWith(watch, firstPage());
      },
    })),
  },
  {
    id: "snapshot-in-pages",
    title: "reads a snapshot in pages of 1,000 without isolation",
    breaks: ["CONC-012"],
    says: /a snapshot during concurrent writes/,
    make: inMemory((inner, reached) => ({
      snapshot: async (options) => {
        const first = decodeSnapshot(await inner.snapshot(options));
        if (first.length <= 1_000) return encodeSnapshot(first);
        reached();
        await nextTurn();
        return encodeSnapshot([
          ...first.slice(0, 1_000),
          ...decodeSnapshot(await inner.snapshot()).slice(1_000),
        ]);
      },
    })),
  },
  {
    id: "acknowledged-with-earlier-flush",
    title: "acknowledges a write when an earlier flush completes",
    breaks: ["DUR-024"],
    says: /was acknowledged/,
    make: durable({
      driver: (disk, reached) => {
        let [flushing, last]: (Promise<void> | undefined)[] = [];
        const commit = (change: () => unknown): Promise<void> => {
          const earlier = flushing;
          if (earlier !== undefined) reached();
          last = (async () => {
            await nextTurn();
            await (flushing = nextTurn());
            flushing = undefined;
            change();
          })();
          return earlier ?? last;
        };
        return {
          put: (entry) => commit(() => putAll(disk, [entry])),
          remove: (ref) => commit(() => disk.delete(referenceKey(ref))),
          close: async () => await last,
        };
      },
    }),
  },
  {
    id: "compaction-loses-its-cause",
    title: "loses the write that triggers compaction of its 1,024-entry log",
    breaks: ["CONC-012"],
    make: durable({
      driver: (disk, reached) => {
        let count = 0;
        const commit = async (change: () => unknown): Promise<void> =>
          void (++count % 1_024 === 0 && disk.size < 100 ? reached() : change());
        return {
          put: (entry) => commit(() => putAll(disk, [entry])),
          remove: (ref) => commit(() => disk.delete(referenceKey(ref))),
        };
      },
    }),
  },
  {
    id: "position-read-after-entries",
    title: "reads its position after loading the entries",
    breaks: ["EXT-013"],
    make: followed({
      driver: (system, _, reached) => ({
        driver: {
          load: async () => {
            const entries = [...system.state.values()];
            await nextTurn();
            reached();
            return { entries, position: system.position };
          },
        },
      }),
    }),
  },
  {
    id: "feed-loses-changes-while-away",
    title: "continues from the newest position after a disconnect",
    breaks: ["EXT-014"],
    make: (reached) => {
      // Keyed by directory, because several stores are tested concurrently.
      const away = new Set<string>();
      let opening = "";
      const subject = followed({
        driver: (_, inner) => {
          const directory = opening;
          opening = "";
          return {
            driver: {
              changes: async (...args) =>
                (async function* () {
                  for await (const event of await inner.changes(...args)) {
                    if (away.has(directory)) reached();
                    yield away.has(directory) ? { ...event, changes: [] } : event;
                  }
                })(),
            },
          };
        },
      })(reached);
      return {
        ...subject,
        open: (context) => {
          opening = context.directory;
          return subject.open(context);
        },
        disconnect: async ({ directory }) => {
          away.add(directory);
          return async () => {
            for (let turn = 0; turn < 20; turn++) await nextTurn();
            away.delete(directory);
          };
        },
      };
    },
  },
  {
    id: "watches-share-onabort",
    title: "ends only the last of the watches that share a signal",
    breaks: ["WATCH-023"],
    make: inMemory((inner, reached) => {
      const last = new WeakMap<AbortSignal, AbortController>();
      return {
        watch: async (kind, namespace, format, options) => {
          const signal = options?.signal;
          if (!(signal instanceof AbortSignal) || signal.aborted)
            return inner.watch(kind, namespace, format, options);
          if (last.has(signal)) reached();
          const own = new AbortController();
          last.set(signal, own);
          signal.addEventListener("abort", () => last.get(signal)?.abort());
          return inner.watch(kind, namespace, format, { ...options, signal: own.signal });
        },
      };
    }),
  },
  {
    id: "reference-cached-by-prefix",
    title: "caches a large manifest's reference by its length and first 4 KiB",
    breaks: ["CONC-003"],
    says: /name of the reference/,
    make: inMemory((inner, reached) => {
      const known = new Map<string, ApplyResult["ref"]>();
      return {
        apply: async (format, body, options) => {
          if (!(body instanceof Uint8Array) || body.length <= 4_096)
            return inner.apply(format, body, options);
          const key = `${body.length} ${body.subarray(0, 4_096).join()}`;
          const result = await inner.apply(format, body, options);
          const ref = known.get(key) ?? result.ref;
          known.set(key, ref);
          if (ref.name !== result.ref.name) reached();
          return { ...result, ref };
        },
      };
    }),
  },
  {
    id: "watch-idle-timeout",
    title: "silently ends a watch after five minutes",
    breaks: ["WATCH-038"],
    make: inMemory((inner, reached) => {
      const timers: NodeJS.Timeout[] = [];
      return {
        watch: async (...args) => {
          const watch = await inner.watch(...args);
          timers.push(setTimeout(() => void watch.close().then(reached), 300_000));
          return watch;
        },
        close: () => inner.close().finally(() => timers.forEach(clearTimeout)),
      };
    }),
  },
  {
    id: "watch-loses-event-after-silence",
    title: "loses the first event after a minute without events",
    breaks: ["WATCH-038"],
    make: inMemory(
      distorting(async function* (events, reached) {
        let last = Date.now();
        for await (const event of events) {
          if (Date.now() - last > 60_000) reached();
          else yield event;
          last = Date.now();
        }
      }),
    ),
  },
];
