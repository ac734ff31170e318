/** Mutants that answer a call correctly but leave state behind that breaks a later call. */

import { setImmediate as nextTurn } from "node:timers/promises";
import {
  BackendError,
  decodeEnvelope,
  type Driver,
  type LoadedEntry,
  referenceKey,
  type Resource,
} from "@engenho/sdk";
import { inMemory } from "../subjects/bug.ts";
import { type Disk, durable, putAll } from "../subjects/durable-memory.ts";
import type { Mutant } from "../mutant.ts";

export const delayedEffectMutants: readonly Mutant[] = [
  {
    id: "staging-never-cleared",
    title: "includes the leftovers of an interrupted restore in the next restore",
    breaks: ["DUR-024"],
    make: durable({
      driver: (disk, reached) => {
        const staged = (): string[] => [...disk.keys()].filter((key) => key.startsWith("\0"));
        return {
          load: async () => ({
            entries: [...disk].flatMap(([key, entry]) => (key.startsWith("\0") ? [] : [entry])),
          }),
          replaceAll: async (entries) => {
            if (staged().length > 0) reached();
            for (const entry of entries) disk.set(`\0${referenceKey(entry.ref)}`, entry);
            for (let turn = 0; turn < 2; turn++) await nextTurn();
            const next = staged().flatMap((key) => disk.get(key) ?? []);
            disk.clear();
            for (const entry of next) disk.set(referenceKey(entry.ref), entry);
          },
        };
      },
    }),
  },
  {
    id: "compaction-undoes-restore",
    title: "brings back resources that a restore removed when it compacts",
    breaks: ["DUR-024"],
    make: durable({
      driver: (disk, reached) => {
        let removed: (readonly [string, LoadedEntry])[] = [];
        return {
          ...compacting(disk, () =>
            removed.forEach(([key, entry]) => (reached(), disk.set(key, entry))),
          ),
          replaceAll: async (entries) => {
            const before = [...disk];
            disk.clear();
            putAll(disk, entries);
            removed = before.filter(([key]) => !disk.has(key));
          },
        };
      },
    }),
  },
  {
    id: "compaction-drops-damage",
    title: "drops corrupt entries when it compacts",
    breaks: ["DUR-024"],
    says: /counts\.damaged/,
    make: durable({
      driver: (disk, reached) =>
        compacting(disk, () => {
          for (const [key, { envelope }] of disk)
            try {
              decodeEnvelope(envelope);
            } catch {
              reached();
              disk.delete(key);
            }
        }),
    }),
  },
  {
    id: "failed-delete-goes-on",
    title: "stays open after a delete hits a system failure",
    breaks: ["DUR-024"],
    says: /on a failed store/,
    make: durable({
      driver: (disk, reached) => ({
        remove: async (ref) => {
          if (!disk.isFailing) return void disk.delete(referenceKey(ref));
          reached();
          throw new BackendError("internal", "the memory has failed");
        },
      }),
    }),
  },
  {
    id: "aborted-write-leaves-cache",
    title: "keeps serving the old body from get after an aborted write took effect",
    breaks: ["CONC-011"],
    says: /after an aborted write|returned the older revision/,
    make: durable({
      backend: (inner, reached) => {
        const stale = new Map<string, Resource | undefined>();
        return {
          apply: async (...args) => {
            const result = await inner.apply(...args);
            stale.delete(referenceKey(result.ref));
            return result;
          },
          delete: async (ref, options) => {
            if (options?.signal === undefined) return inner.delete(ref, options);
            const before = inner.get(ref, "native").catch(() => undefined);
            await inner.delete(ref, options).catch(async (error: unknown) => {
              if (BackendError.is(error) && error.outcome === "unknown")
                stale.set(referenceKey(ref), await before);
              throw error;
            });
          },
          get: async (ref, format, options) => {
            const old =
              stale.size > 0 && format === "native" ? stale.get(referenceKey(ref)) : undefined;
            if (old !== undefined) reached();
            return old ?? inner.get(ref, format, options);
          },
        };
      },
    }),
  },
  {
    id: "unchanged-by-decoded-envelope",
    title: "treats an envelope in a different CBOR encoding as unchanged",
    breaks: ["CORE-041"],
    make: inMemory((inner, reached) => {
      let last: Uint8Array = new Uint8Array();
      return {
        apply: (format, body, options) => {
          if (format !== "native" || !(body instanceof Uint8Array))
            return inner.apply(format, body, options);
          if (body[0] === 0xbf && Buffer.compare(body.subarray(1, -1), last.subarray(1)) === 0)
            reached();
          else last = new Uint8Array(body);
          return inner.apply(format, last, options);
        },
      };
    }),
  },
  {
    id: "errors-cause-of-json-parse",
    title: "attaches the error from JSON.parse as a cause, which quotes the input",
    breaks: ["CORE-092"],
    make: inMemory((inner, reached) => ({
      apply: (format, body, options) =>
        inner.apply(format, body, options).catch((error: unknown) => {
          if (format !== "json" || !BackendError.is(error, "invalid_manifest")) throw error;
          try {
            JSON.parse(new TextDecoder().decode(body));
          } catch (cause) {
            reached();
            throw new BackendError(error.code, error.reason, {
              verb: "apply",
              backend: inner.name,
              cause,
            });
          }
          throw error;
        }),
    })),
  },
];

/** Calls `compact` after every 128 puts. */
function compacting(disk: Disk, compact: () => void): Partial<Driver> {
  let count = 0;
  return {
    put: async (entry) => {
      putAll(disk, [entry]);
      if (++count % 128 === 0) compact();
    },
  };
}
