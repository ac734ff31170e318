/** Mutants that mishandle corrupt entries. */

import { setImmediate as nextTurn } from "node:timers/promises";
import { crc32 } from "node:zlib";
import {
  BackendError,
  type Cursor,
  decodeEnvelope,
  encodeSnapshot,
  type LoadedEntry,
  referenceKey,
  type Resource,
  type ResourceRef,
  type StoreBackend,
} from "@engenho/sdk";
import { loadFiles, redoRestore } from "../subjects/disk-driver.ts";
import { onDiskDriver } from "../subjects/disk-store.ts";
import { type Disk, durable, putAll } from "../subjects/durable-memory.ts";
import type { Mutant } from "../mutant.ts";
import { onRejection } from "../subjects/on-rejection.ts";

export const corruptionMutants: readonly Mutant[] = [
  {
    id: "damage-keeps-it-shut",
    title: "refuses to open a store with one corrupt resource",
    breaks: [
      ...(["DUR-012", "DUR-013", "DUR-014", "DUR-015", "DUR-016", "DUR-017"] as const),
      ...(["DUR-018", "DUR-019", "DUR-020"] as const),
    ],
    make: durable({
      driver: (disk, reached) => ({
        load: async () => {
          if ([...disk.values()].some(isDamaged)) {
            reached();
            throw new BackendError("corrupt", "the store is damaged", { verb: "open" });
          }
          return { entries: [...disk.values()] };
        },
      }),
    }),
  },
  {
    id: "damage-makes-it-read-only",
    title: "rejects every write while one resource is corrupt",
    breaks: ["DUR-012", "DUR-017", "DUR-018", "DUR-019"],
    make: durable({
      backend: (inner, reached) => {
        const refuse = (): void => {
          if (inner.diagnostics().counts.damaged === 0) return;
          reached();
          throw new BackendError("corrupt", "the store is damaged");
        };
        return {
          apply: async (...args) => (refuse(), inner.apply(...args)),
          delete: async (...args) => (refuse(), inner.delete(...args)),
        };
      },
    }),
  },
  {
    id: "damaged-is-not-found",
    title: "reports a corrupt resource as not_found",
    breaks: ["DUR-013", "DUR-018"],
    make: durable({
      backend: onRejection("get", "corrupt", async ({ reached, args: [ref] }) => {
        reached();
        throw new BackendError("not_found", "there is no such resource", { ref });
      }),
    }),
  },
  {
    id: "damaged-without-name",
    title: "does not name the corrupt resource in its error",
    breaks: ["DUR-014"],
    make: durable({
      backend: onRejection("list", "corrupt", async ({ reached }) => {
        reached();
        throw new BackendError("corrupt", "the store is damaged");
      }),
    }),
  },
  {
    id: "list-skips-damaged",
    title: "omits corrupt resources from lists",
    breaks: ["DUR-014"],
    make: durable({
      backend: (inner, reached, disk) => ({
        list: async (kind, namespace, format, options) => {
          try {
            return await inner.list(kind, namespace, format, options);
          } catch (error) {
            if (!BackendError.is(error, "corrupt")) throw error;
            reached();
            const isRequested = ({ ref }: LoadedEntry): boolean =>
              ref.kind === kind && (namespace === undefined || ref.namespace === namespace);
            const items = await readable(inner, disk, format, isRequested);
            return { items, cursor: "1" as Cursor };
          }
        },
      }),
    }),
  },
  {
    id: "watch-skips-damaged",
    title: "omits corrupt resources from watches",
    breaks: ["DUR-014"],
    says: /watch that includes the corrupt/,
    make: durable({
      backend: onRejection("watch", "corrupt", async ({ inner, reached, args: [, ...args] }) => {
        reached();
        return await inner.watch("Nothing", ...args);
      }),
    }),
  },
  {
    id: "snapshot-skips-damaged",
    title: "omits corrupt resources from snapshots",
    breaks: ["DUR-014"],
    says: /snapshot that includes the corrupt/,
    make: durable({
      backend: (inner, reached, disk) => ({
        snapshot: async (options) => {
          try {
            return await inner.snapshot(options);
          } catch (error) {
            if (!BackendError.is(error, "corrupt")) throw error;
            reached();
            const items = await readable(inner, disk, "native", () => true);
            return encodeSnapshot(items.map(({ ref, body }) => ({ ref, envelope: body })));
          }
        },
      }),
    }),
  },
  {
    id: "damage-spreads-over-lists",
    title: "rejects every list because of one corrupt resource",
    breaks: ["DUR-015"],
    make: onDiskDriver((_, reached, inner) => ({
      load: async () => {
        const { entries, damaged = [] } = await inner.load();
        if (damaged.length > 0) reached();
        const spread = damaged.map(({ known, ...rest }) => ({
          ...rest,
          known: {},
          mayBe: ({ kind, name, namespace }: ResourceRef) =>
            kind === known.kind && name === known.name && (namespace ?? null) === known.namespace,
          isPlaceOf: () => true,
        }));
        return { entries, damaged: spread };
      },
    })),
  },
  {
    id: "damaged-not-counted",
    title: "does not count corrupt resources",
    breaks: ["DUR-016"],
    make: durable({
      backend: (inner, reached) => ({
        diagnostics: () => {
          const diagnostics = inner.diagnostics();
          if (diagnostics.counts.damaged > 0) reached();
          return { ...diagnostics, counts: { ...diagnostics.counts, damaged: 0 }, damaged: [] };
        },
      }),
    }),
  },
  {
    id: "damaged-counted-as-resource",
    title: "includes corrupt resources in resourceCount",
    breaks: ["DUR-016"],
    make: durable({
      backend: (inner, reached) => ({
        resourceCount: () => {
          const { damaged } = inner.diagnostics().counts;
          if (damaged > 0) reached();
          return inner.resourceCount() + damaged;
        },
      }),
    }),
  },
  {
    id: "damage-outlives-apply",
    title: "acknowledges an apply without overwriting the corrupt entry",
    breaks: ["DUR-017"],
    make: durable({
      driver: (disk, reached) => ({
        put: async (entry) => {
          await nextTurn();
          const old = disk.get(referenceKey(entry.ref));
          if (old !== undefined && isDamaged(old)) reached();
          else disk.set(referenceKey(entry.ref), entry);
        },
      }),
    }),
  },
  {
    id: "damage-trusted-by-sum",
    title: "skips a write whose checksum it already has, although the stored entry is corrupt",
    breaks: ["DUR-017"],
    says: /after the repair/,
    make: durable({
      driver: (disk, reached) => ({
        put: async ({ ref, ...entry }) => {
          await nextTurn();
          const key = referenceKey(ref);
          const sum = crc32(entry.envelope);
          if (disk.has(key) && disk.notes.get(key) === sum) return reached();
          disk.notes.set(key, sum);
          disk.set(key, { ref, ...entry });
        },
        replaceAll: async (entries) => {
          await nextTurn();
          disk.notes.clear();
          disk.clear();
          putAll(disk, entries);
        },
      }),
    }),
  },
  {
    id: "damage-counted-after-repair",
    title: "still counts a resource as corrupt after it was repaired",
    breaks: ["DUR-017", "DUR-019", "DUR-020"],
    make: durable({
      backend: (inner, reached) => {
        const { counts, damaged } = inner.diagnostics();
        return {
          diagnostics: () => {
            const now = inner.diagnostics();
            if (now.counts.damaged < counts.damaged) reached();
            return { ...now, counts: { ...now.counts, damaged: counts.damaged }, damaged };
          },
        };
      },
    }),
  },
  {
    id: "damaged-is-absent",
    title: "treats a corrupt resource as absent for a create-only apply",
    breaks: ["DUR-018"],
    make: durable({
      backend: (inner, reached) => ({
        apply: async (format, body, options) => {
          try {
            return await inner.apply(format, body, options);
          } catch (error) {
            const isRefused =
              options?.ifRevision === "absent" && BackendError.is(error, "conflict");
            if (!isRefused || inner.diagnostics().counts.damaged === 0) throw error;
            reached();
            return await inner.apply(format, body);
          }
        },
      }),
    }),
  },
  {
    id: "damage-outlives-delete",
    title: "acknowledges a delete without removing the corrupt entry",
    breaks: ["DUR-019"],
    make: durable({
      driver: (disk, reached) => ({
        remove: async (ref) => {
          await nextTurn();
          const old = disk.get(referenceKey(ref));
          if (old !== undefined && isDamaged(old)) reached();
          else disk.delete(referenceKey(ref));
        },
      }),
    }),
  },
  {
    id: "damage-outlives-restore",
    title: "keeps corrupt entries when it restores",
    breaks: ["DUR-020"],
    make: durable({
      driver: (disk, reached) => ({
        replaceAll: async (entries) => {
          await nextTurn();
          const damaged = [...disk].filter(([, entry]) => isDamaged(entry));
          if (damaged.length > 0) reached();
          disk.clear();
          for (const entry of entries) disk.set(referenceKey(entry.ref), entry);
          for (const [key, entry] of damaged) disk.set(key, entry);
        },
      }),
    }),
  },
  {
    id: "damage-lacking-outlives-restore",
    title: "keeps corrupt entries that are not in the restored snapshot",
    breaks: ["DUR-020"],
    make: durable({
      driver: (disk, reached) => ({
        replaceAll: async (entries) => {
          await nextTurn();
          const kept = new Set(entries.map(({ ref }) => referenceKey(ref)));
          for (const [key, entry] of disk)
            if (!kept.has(key) && isDamaged(entry)) reached();
            else disk.delete(key);
          putAll(disk, entries);
        },
      }),
    }),
  },
  {
    id: "eacces-is-missing",
    title: "treats an entry that it has no permission to read as missing",
    breaks: ["DUR-021"],
    make: onDiskDriver((_, reached, inner) => ({
      load: async () => {
        const { entries, damaged = [] } = await inner.load();
        const isMissing = ({ reason }: { readonly reason: string }): boolean =>
          reason.includes("EACCES");
        if (damaged.some(isMissing)) reached();
        return { entries, damaged: damaged.filter((each) => !isMissing(each)) };
      },
    })),
  },
  {
    id: "checksum-unchecked",
    title: "does not verify the checksums that it stores",
    breaks: ["DUR-022"],
    make: onDiskDriver((disk, reached) => ({
      load: () =>
        loadFiles(disk, async (path) => {
          reached();
          return (await disk.read(path)).subarray(4);
        }),
    })),
  },
  {
    id: "version-unchecked",
    title: "opens a store with an unknown layout version",
    breaks: ["DUR-023"],
    make: onDiskDriver((disk, reached, inner) => ({
      prepare: async () => {
        try {
          await inner.prepare();
        } catch (error) {
          if (!BackendError.is(error, "unsupported")) throw error;
          reached();
          await redoRestore(disk);
        }
      },
    })),
  },
];

/** Whether an entry cannot be read. */
export function isDamaged({ envelope }: LoadedEntry): boolean {
  try {
    decodeEnvelope(envelope);
    return false;
  } catch {
    return true;
  }
}

/** The entries on the disk that are not corrupt. */
async function readable(
  inner: StoreBackend,
  disk: Disk,
  format: string,
  isRequested: (entry: LoadedEntry) => boolean,
): Promise<readonly Resource[]> {
  const items: Resource[] = [];
  for (const entry of disk.values())
    if (isRequested(entry) && !isDamaged(entry)) items.push(await inner.get(entry.ref, format));
  return items;
}
