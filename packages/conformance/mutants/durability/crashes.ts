/** Mutants that lose or corrupt data in a crash. */

import { setImmediate as nextTurn } from "node:timers/promises";
import {
  BackendError,
  createInMemoryBackend,
  decodeEnvelope,
  decodeSnapshot,
  referenceKey,
  type Revision,
  type StoredEntry,
} from "@engenho/sdk";
import { bodyLimit } from "../subjects/body-limit.ts";
import { countsFrom } from "../subjects/counted-revisions.ts";
import { onDiskBackend } from "../subjects/disk-store.ts";
import { type Disk, durable } from "../subjects/durable-memory.ts";
import type { Mutant } from "../mutant.ts";
import { forgetsResets } from "../subjects/watch-bug.ts";

export const crashMutants: readonly Mutant[] = [
  {
    id: "stored-beside-others-later",
    title: "acknowledges a write before storing it if another write is in flight",
    breaks: ["DUR-001"],
    mayFail: ["CORE-006", "CORE-101", "CORE-103", "CORE-106"],
    make: durable({
      driver: (disk, reached) => {
        const waiting = new Map<string, StoredEntry>();
        let inFlight = 0;
        return {
          put: async (entry) => {
            const key = referenceKey(entry.ref);
            waiting.set(key, entry);
            const store = async (): Promise<void> => {
              await nextTurn();
              if (waiting.get(key) === entry) disk.set(key, entry);
            };
            if (inFlight > 0) {
              reached();
              void nextTurn().then(nextTurn).then(store);
              return;
            }
            inFlight++;
            await store();
            inFlight--;
          },
          remove: async (ref) => {
            await nextTurn();
            waiting.delete(referenceKey(ref));
            disk.delete(referenceKey(ref));
          },
        };
      },
    }),
  },
  {
    id: "stored-large-in-pieces",
    title: "stores bodies larger than 64 KiB in several steps",
    breaks: ["DUR-003"],
    make: durable({
      driver: (disk, reached) => ({
        put: async (entry) => {
          await nextTurn();
          if (entry.envelope.length > 65_536) {
            reached();
            await storePart(disk, entry);
          }
          disk.set(referenceKey(entry.ref), entry);
        },
      }),
    }),
  },
  {
    id: "created-in-pieces",
    title: "stores a new resource in several steps",
    breaks: ["DUR-008", "DUR-001", "DUR-003"],
    make: durable({
      driver: (disk, reached) => ({
        put: async (entry) => {
          await nextTurn();
          if (!disk.has(referenceKey(entry.ref))) {
            reached();
            await storePart(disk, entry);
          }
          disk.set(referenceKey(entry.ref), entry);
        },
      }),
    }),
  },
  {
    id: "deleted-by-emptying",
    title: "truncates an entry before it removes it",
    breaks: ["DUR-008"],
    mayFail: ["DUR-001"],
    make: durable({
      driver: (disk, reached) => ({
        remove: async (ref) => {
          await nextTurn();
          const entry = disk.get(referenceKey(ref));
          if (entry !== undefined) {
            reached();
            await storePart(disk, entry);
          }
          disk.delete(referenceKey(ref));
        },
      }),
    }),
  },
  {
    id: "restore-deletes-first",
    title: "deletes all resources before a resumable restore writes them again",
    breaks: ["DUR-008", "DUR-011"],
    mayFail: ["SNAP-015", "DUR-020"],
    make: onDiskBackend((inner, reached) => ({
      restore: async (bytes, options) => {
        // Validate first, so that an invalid snapshot changes nothing.
        await using scratch = await createInMemoryBackend({ capabilities: bodyLimit });
        const isValid = await scratch.restore(bytes, options).then(
          () => true,
          () => false,
        );
        if (isValid) {
          for (const { ref } of decodeSnapshot(await inner.snapshot())) {
            reached();
            await inner.delete(ref);
          }
        }
        await inner.restore(bytes, options);
      },
    })),
  },
  {
    id: "refused-writes-stored",
    title: "persists a write that it rejects",
    breaks: ["DUR-004"],
    make: durable({
      backend: (inner, reached, disk) => ({
        apply: async (format, body, options) => {
          try {
            return await inner.apply(format, body, options);
          } catch (error) {
            if (BackendError.is(error, "conflict")) {
              reached();
              await storeAnyway(disk, format, body);
            }
            throw error;
          }
        },
      }),
    }),
  },
  {
    id: "refused-deletes-stored",
    title: "persists a delete that it rejects",
    breaks: ["DUR-004"],
    make: durable({
      backend: (inner, reached, disk) => ({
        delete: async (ref, options) => {
          try {
            await inner.delete(ref, options);
          } catch (error) {
            if (BackendError.is(error, "conflict")) {
              reached();
              disk.delete(referenceKey(ref));
            }
            throw error;
          }
        },
      }),
    }),
  },
  {
    id: "refused-restores-stored",
    title: "clears its disk before it has validated a snapshot",
    breaks: ["DUR-004"],
    make: durable({
      backend: (inner, reached, disk) => ({
        restore: async (...args) => {
          try {
            await inner.restore(...args);
          } catch (error) {
            if (BackendError.is(error, "corrupt")) {
              reached();
              disk.clear();
            }
            throw error;
          }
        },
      }),
    }),
  },
  {
    id: "revisions-counted-for-each-resource",
    title:
      "counts revisions per resource, and saves the counters of deleted resources only on close",
    breaks: ["DUR-006"],
    make: durable({
      driver: (disk, reached) => {
        const last = new Map(disk.notes);
        for (const [key, { revision = "0" }] of disk)
          last.set(key, Math.max(last.get(key) ?? 0, Number(revision)));
        return {
          mintRevision: (envelope) => {
            const key = referenceKey(decodeEnvelope(envelope).ref);
            const number = (last.get(key) ?? 0) + 1;
            if (!disk.has(key)) reached();
            last.set(key, number);
            return String(number) as Revision;
          },
          close: async () => {
            for (const [key, number] of last) disk.notes.set(key, number);
          },
        };
      },
    }),
  },
  {
    id: "revisions-counted-from-last-close",
    title: "saves its revision counter only on close",
    breaks: ["DUR-006", "DUR-024"],
    mayFail: ["CORE-104"],
    make: durable({
      backend: (inner, reached, disk) => {
        let last = disk.notes.get("revisions") ?? 0;
        const counting = countsFrom(last, (number) => (last = Math.max(last, number)));
        return {
          ...counting(inner, reached),
          close: async () => {
            disk.notes.set("revisions", last);
            await inner.close();
          },
        };
      },
    }),
  },
  {
    id: "cursors-reused-after-sudden-end",
    title: "resumes a cursor from before a crash at the present, without a reset",
    breaks: ["DUR-007"],
    make: durable({
      backend: (inner, reached, disk) => {
        const hadEnded = disk.notes.get("open") === 1;
        disk.notes.set("open", 1);
        return {
          ...(hadEnded ? forgetsResets(inner, reached) : {}),
          close: async () => {
            await inner.close();
            disk.notes.set("open", 0);
          },
        };
      },
    }),
  },
];

/** Stores half of an entry, as an interrupted write would. */
async function storePart(disk: Disk, entry: Parameters<Disk["set"]>[1]): Promise<void> {
  const envelope = entry.envelope.slice(0, entry.envelope.length / 2);
  disk.set(referenceKey(entry.ref), { ...entry, envelope });
  await nextTurn();
}

async function storeAnyway(disk: Disk, format: string, body: Uint8Array): Promise<void> {
  await using scratch = await createInMemoryBackend({ capabilities: bodyLimit });
  const { ref, revision } = await scratch.apply(format, body);
  const { body: envelope } = await scratch.get(ref, "native");
  disk.set(referenceKey(ref), { ref: decodeEnvelope(envelope).ref, envelope, revision });
}
