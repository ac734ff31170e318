/** Mutants that lose, tear or mix up acknowledged writes. */

import { setImmediate as nextTurn } from "node:timers/promises";
import {
  decodeEnvelope,
  type Driver,
  encodeEnvelope,
  referenceKey,
  type StoreBackend,
} from "@engenho/sdk";
import { countsFrom } from "../subjects/counted-revisions.ts";
import { type Disk, durable } from "../subjects/durable-memory.ts";
import { keyedBy } from "../subjects/keyed-by.ts";
import type { Mutant, Reached } from "../mutant.ts";
import { forgetsResets } from "../subjects/watch-bug.ts";

export const durabilityMutants: readonly Mutant[] = [
  {
    id: "stored-payload-trimmed",
    title: "trims stored payloads, which shows only after a reopen",
    breaks: [
      "CORE-100",
      "CORE-009",
      "CORE-102",
      "CORE-103",
      "CORE-112",
      "CORE-116",
      "DUR-001",
      "DUR-003",

      "DUR-005",
      "DUR-008",
      "DUR-012",
    ],
    make: durable({
      driver: (disk, reached) => ({
        put: async (entry) => {
          await nextTurn();
          const envelope = trimmed(entry.envelope);
          if (envelope !== entry.envelope) reached();
          disk.set(referenceKey(entry.ref), { ...entry, envelope });
        },
      }),
    }),
  },
  {
    id: "stored-large-dropped",
    title: "acknowledges but drops values above its system's size limit",
    breaks: ["CORE-100", "DUR-003"],
    says: /a body of maxBodyBytes .* should have resolved/,
    make: durable({
      driver: (disk, reached) => ({
        put: async (entry) => {
          await nextTurn();
          if (entry.envelope.length > 64 * 1024) return reached();
          disk.set(referenceKey(entry.ref), entry);
        },
      }),
    }),
  },
  {
    id: "stored-names-fold-case",
    title: "lower-cases names in its storage keys",
    breaks: ["CORE-101"],
    make: durable({
      driver: keyedBy((ref) => referenceKey({ ...ref, name: ref.name.toLowerCase() })),
    }),
  },
  {
    id: "stored-slash-as-percent",
    title: "stores a/b and a%2Fb in one file",
    breaks: ["CORE-101", "CORE-106"],
    make: durable({
      driver: keyedBy(({ kind, namespace, name }) =>
        JSON.stringify([kind, namespace ?? null, name.replaceAll("/", "%2F")]),
      ),
    }),
  },
  {
    id: "stored-joined-by-slash",
    title: "builds storage keys by joining fields with slashes",
    breaks: ["CORE-106"],
    make: durable({ driver: keyedBy((ref) => `${ref.kind}/${ref.namespace}/${ref.name}`) }),
  },
  {
    id: "stored-joined-by-colon",
    title: "builds storage keys by joining fields with colons",
    breaks: ["CORE-106"],
    make: durable({
      driver: keyedBy((ref) => [ref.kind, ref.namespace ?? "", ref.name].join(":")),
    }),
  },
  {
    id: "stored-cluster-as-namespace",
    title: "stores cluster-scoped resources under the namespace _cluster",
    breaks: ["CORE-106"],
    make: durable({
      driver: keyedBy((ref) => `${ref.kind}\0${ref.namespace ?? "_cluster"}\0${ref.name}`),
    }),
  },
  {
    id: "stored-after-acknowledged",
    title: "acknowledges a write and emits its event before it is stored",
    breaks: [
      "CORE-102",
      "WATCH-030",
      "CORE-006",
      "CORE-100",
      "DUR-001",
      "DUR-004",
      "DUR-005",
      "DUR-008",
    ],
    mayFail: [
      "CORE-009",
      "CORE-112",
      "CORE-116",
      "CORE-104",
      "DUR-003",
      "DUR-012",
      "DUR-013",
      "DUR-014",
      "DUR-015",
      "DUR-016",
      "DUR-017",
      "DUR-018",
      "DUR-019",
      "DUR-020",
    ],
    make: durable({
      driver: (disk, reached) => ({
        put: async (entry) => {
          reached();
          setImmediate(() => disk.set(referenceKey(entry.ref), entry));
        },
        remove: async (ref) => {
          reached();
          setImmediate(() => disk.delete(referenceKey(ref)));
        },
      }),
    }),
  },
  {
    id: "delete-announced-first",
    title: "emits a deleted event before the resource is removed from disk",
    breaks: ["WATCH-030"],
    make: durable({ backend: waitsForRemoval, driver: removesLate }),
  },
  {
    id: "stored-in-place",
    title: "overwrites an entry in place, in two steps",
    breaks: ["CORE-103", "DUR-003", "DUR-008"],
    mayFail: ["DUR-001"],
    make: durable({
      driver: (disk, reached) => ({
        put: async (entry) => {
          await nextTurn();
          const before = disk.get(referenceKey(entry.ref));
          if (before !== undefined) {
            reached();
            const half = entry.envelope.length / 2;
            const envelope = entry.envelope.map((byte, index) => (index < half ? byte : 0x20));
            disk.set(referenceKey(entry.ref), { ...entry, envelope });
            await nextTurn();
          }
          disk.set(referenceKey(entry.ref), entry);
        },
      }),
    }),
  },
  {
    id: "revisions-reused-after-reopen",
    title: "restarts its revision counter when it is reopened",
    breaks: ["CORE-104", "DUR-006"],
    make: durable({ backend: countsFrom(0) }),
  },
  {
    id: "cursors-reused-after-reopen",
    title: "resumes a cursor from before a reopen at the present, without a reset",
    breaks: ["WATCH-031", "WATCH-017", "WATCH-035", "DUR-007"],
    make: durable({ backend: forgetsResets }),
  },
];

/** The envelope without the line feed at the end of its payload. */
function trimmed(envelope: Uint8Array): Uint8Array {
  const { payload, ...others } = decodeEnvelope(envelope);
  return payload.at(-1) === 0x0a
    ? encodeEnvelope({ ...others, payload: payload.slice(0, -1) })
    : envelope;
}

/** Removes the entry late. `waitsForRemoval` delays the delete's result, but not its event. */
function removesLate(disk: Disk, reached: Reached): Partial<Driver> {
  return {
    remove: async (ref) => {
      reached();
      void nextTurn()
        .then(nextTurn)
        .then(() => disk.delete(referenceKey(ref)));
    },
  };
}

function waitsForRemoval(inner: StoreBackend): Partial<StoreBackend> {
  return {
    delete: async (ref, options) => {
      await inner.delete(ref, options);
      for (let turn = 0; turn < 3; turn++) await nextTurn();
    },
  };
}
